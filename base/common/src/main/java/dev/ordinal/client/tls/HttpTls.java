package dev.ordinal.client.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslContext;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** TLS for HTTP: {@link Encryption} of a port, and clients. */
public final class HttpTls {
  private static final byte[] REFUSAL =
      """
      HTTP/1.1 400 Bad Request\r
      Content-Type: text/plain\r
      Content-Length: 27\r
      Connection: close\r
      \r
      this port takes only https
      """
          .getBytes(StandardCharsets.US_ASCII);

  private final @Nullable TlsCredentials credentials;
  private final @Nullable SslContext context;
  private final boolean required;

  public HttpTls(Encryption encryption) {
    this.credentials = encryption.credentials();
    this.context = credentials == null ? null : NettyTls.httpServer(credentials);
    this.required = encryption.required();
    warnOfExpiry();
  }

  private void warnOfExpiry() {
    if (credentials != null) {
      credentials.warnOfExpiry();
    }
  }

  /** The URL scheme of this process's HTTP ports: {@code https} if they have a certificate. */
  public static String scheme() {
    return Encryption.ofProcess().credentials() == null ? "http" : "https";
  }

  /** An HTTP client that uses this process's TLS settings for {@code https} addresses. */
  public static HttpClient client() {
    return client(TlsSettings.ofProcess());
  }

  /** The same with other settings; empty: it trusts what Java trusts. */
  public static HttpClient client(Optional<TlsSettings> tls) {
    HttpClient.Builder builder = HttpClient.newBuilder();
    tls.ifPresent(settings -> builder.sslContext(new TlsCredentials(settings).context()));
    return builder.build();
  }

  /** Called while the pipeline of a new connection is empty. */
  public void guard(Channel connection) {
    SslContext tls = context;
    if (tls != null) {
      warnOfExpiry();
      connection.pipeline().addLast(new Choice(tls.newHandler(connection.alloc())));
    }
  }

  private final class Choice extends FirstByte {
    private final ChannelHandler tls;

    Choice(ChannelHandler tls) {
      this.tls = tls;
    }

    @Override
    protected ChannelHandler tls() {
      return tls;
    }

    @Override
    protected @Nullable ChannelHandler plaintext() {
      return null;
    }

    @Override
    protected byte @Nullable [] refusal() {
      return required ? REFUSAL : null;
    }
  }
}
