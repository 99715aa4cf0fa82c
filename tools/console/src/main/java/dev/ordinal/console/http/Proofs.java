package dev.ordinal.console.http;

import dev.ordinal.client.internal.tls.CertificateIdentity;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.console.access.Logins;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;

/** How a request proves who makes it: a session, or a client certificate. */
public final class Proofs {
  /** A header, not a cookie: browsers send cookies to every port of a host. */
  private static final String SESSION = "Ordinal-Session";

  private Proofs() {}

  /** TLS only. It asks for a client certificate if there is an authority to check one with. */
  public static Consumer<Channel> tls(TlsCredentials credentials) {
    return connection -> {
      SSLEngine engine = credentials.context().createSSLEngine();
      engine.setUseClientMode(false);
      engine.setWantClientAuth(credentials.hasAuthority());
      connection.pipeline().addLast(new SslHandler(engine));
    };
  }

  static Logins.Proof of(Channel connection, HttpHeaders headers) {
    return new Logins.Proof(Optional.ofNullable(headers.get(SESSION)), certified(connection));
  }

  /** The handshake has verified the certificate, but a connection can outlast it. */
  private static Optional<String> certified(Channel connection) {
    SslHandler tls = connection.pipeline().get(SslHandler.class);
    try {
      if (tls != null
          && tls.engine().getSession().getPeerCertificates()[0] instanceof X509Certificate own) {
        return own.getNotAfter().toInstant().isAfter(Instant.now())
            ? CertificateIdentity.of(own)
            : Optional.empty();
      }
      return Optional.empty();
    } catch (SSLPeerUnverifiedException none) {
      return Optional.empty();
    }
  }
}
