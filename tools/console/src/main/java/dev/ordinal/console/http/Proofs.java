package dev.ordinal.console.http;

import dev.ordinal.client.tls.CertificateIdentity;
import dev.ordinal.client.tls.TlsCredentials;
import dev.ordinal.console.access.Logins;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;

/** How a request proves who makes it: a session cookie, or a client certificate. */
public final class Proofs {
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
    String name = cookieName(connection);
    return new Logins.Proof(
        ServerCookieDecoder.STRICT.decodeAll(headers.get(HttpHeaderNames.COOKIE, "")).stream()
            .filter(cookie -> cookie.name().equals(name))
            .map(Cookie::value)
            .findFirst(),
        certified(connection));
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

  /** The value of Set-Cookie for a session; the empty ID removes the cookie. */
  static String cookie(Channel connection, String session) {
    return "%s=%s; Path=/; HttpOnly; SameSite=Strict%s%s"
        .formatted(
            cookieName(connection),
            session,
            isSecure(connection) ? "; Secure" : "",
            session.isEmpty() ? "; Max-Age=0" : "");
  }

  /** Browsers share cookies among the ports of a host, so two consoles need two names. */
  private static String cookieName(Channel connection) {
    int port = ((InetSocketAddress) connection.localAddress()).getPort();
    return (isSecure(connection) ? "__Host-" : "") + "ordinal-" + port;
  }

  private static boolean isSecure(Channel connection) {
    return connection.pipeline().get(SslHandler.class) != null;
  }
}
