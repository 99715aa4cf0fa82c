package dev.ordinal.server.net;

import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.client.internal.tls.Usage;
import dev.ordinal.common.Printable;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Guards the port for peers. It refuses callers whose certificate is not trusted, or is not also
 * that of a server, and tells the services the name of all others.
 */
public final class NodesOnly implements ServerInterceptor {
  private static final Context.Key<String> NAME =
      Context.keyWithDefault("certificate name", CertificateNames.NONE);

  NodesOnly() {}

  /** The certificate name of the node whose call this thread serves. */
  public static String callerName() {
    return NAME.get();
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String name;
    try {
      name = name(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
    } catch (CertificateRefused e) {
      String why = "is not trusted: " + e.getMessage();
      call.close(Status.FAILED_PRECONDITION.withDescription(why), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return Contexts.interceptCall(Context.current().withValue(NAME, name), call, headers, next);
  }

  /** {@code session} is null on a plaintext connection, which the port has already allowed. */
  private static String name(@Nullable SSLSession session) throws CertificateRefused {
    if (session == null) {
      return CertificateNames.NONE;
    }
    CallerCertificate shown = CallerCertificate.of(session);
    if (shown == null) {
      throw new CertificateRefused("is missing");
    }
    X509Certificate own = shown.verified();
    String name = CertificateNames.ofNode(own);
    Optional<String> missing = Usage.SERVER.missingIn(own);
    if (missing.isPresent()) {
      throw shown.logged(
          new CertificateRefused(
              "lacks %s: it shows the certificate of a client, %s; a node needs one for servers"
                  .formatted(missing.get(), Printable.of(name))));
    }
    return name;
  }
}
