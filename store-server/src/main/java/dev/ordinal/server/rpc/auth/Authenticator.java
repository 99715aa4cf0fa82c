package dev.ordinal.server.rpc.auth;

import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.auth.TokenVerifier;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.net.CallerCertificate;
import dev.ordinal.server.net.CertificateNames;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLSession;

/** Identifies the caller by the token of the call, or else by the certificate of its connection. */
public final class Authenticator {
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** The key under which a TLS session caches its principal. */
  private static final String SUBJECT = "ordinal.subject";

  private final TokenVerifier tokens;

  public Authenticator(Authorizer access) {
    this.tokens = new TokenVerifier(access);
  }

  /** Throws {@link RequestFailure} if the call has an invalid token. */
  public Principal of(ServerCall<?, ?> call, Metadata headers) {
    String authorization = headers.get(AUTHORIZATION);
    if (authorization != null) {
      requireSecrecy(call.getAttributes());
      return tokens.subject(authorization);
    }
    SSLSession connection = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    return connection == null ? Principal.NOBODY : subject(connection);
  }

  /** Throws if the token came over the network in plaintext. */
  static void requireSecrecy(Attributes connection) {
    boolean isFromHere =
        connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress caller
            && caller.getAddress().isLoopbackAddress();
    if (connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null && !isFromHere) {
      throw Errors.badToken(
          "it came in plaintext, where others can read it: use TLS, and another token");
    }
  }

  /** The principal of the connection's certificate; anonymous without a valid one. */
  static Principal subject(SSLSession connection) {
    CallerCertificate shown = CallerCertificate.of(connection);
    if (shown == null) {
      return Principal.NOBODY;
    }
    try {
      X509Certificate own = shown.verified();
      if (connection.getValue(SUBJECT) instanceof Principal known) {
        return known;
      }
      Principal found =
          new Principal(name(own, shown), own.getNotAfter().toInstant().toEpochMilli(), null);
      connection.putValue(SUBJECT, found);
      return found;
    } catch (CertificateRefused refused) {
      return Principal.refused(refused);
    }
  }

  private static String name(X509Certificate own, CallerCertificate shown)
      throws CertificateRefused {
    return CertificateNames.ofClient(own)
        .filter(IdentityRights::isIdentity)
        .orElseThrow(() ->
            shown.logged(
                new CertificateRefused(
                    ("has no usable name (serial number %x): it needs a common name or a URI, of"
                            + " at most 512 bytes of printable text, other than '*'")
                        .formatted(own.getSerialNumber()))));
  }
}
