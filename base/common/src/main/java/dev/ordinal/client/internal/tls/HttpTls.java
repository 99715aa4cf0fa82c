package dev.ordinal.client.internal.tls;

import dev.ordinal.client.tls.TlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslContext;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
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
    this(encryption, NettyTls.HTTP_SERVER::onJdk);
  }

  private HttpTls(Encryption encryption, Function<TlsCredentials, SslContext> contextOf) {
    this.credentials = encryption.credentials();
    this.context = credentials == null ? null : contextOf.apply(credentials);
    this.required = encryption.required();
    warnOfExpiry();
  }

  /**
   * For a port that gets bursts of new connections. A handshake of the JDK occupies the event loop
   * for milliseconds until it is optimised, so this uses BoringSSL. Without netty-tcnative on the
   * class path, it logs a warning and uses the JDK.
   */
  public static HttpTls withNativeHandshakes(Encryption encryption) {
    return new HttpTls(encryption, files -> new NativeContext(files, NettyTls.HTTP_SERVER));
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
    if (context != null) {
      warnOfExpiry();
      connection.pipeline().addLast(new Choice(context, connection.alloc()));
    }
  }

  private final class Choice extends FirstByte {
    private final SslContext tls;
    private final ByteBufAllocator allocator;

    Choice(SslContext tls, ByteBufAllocator allocator) {
      this.tls = tls;
      this.allocator = allocator;
    }

    /** Only a handler that joins the pipeline frees its native memory, so none is made earlier. */
    @Override
    protected ChannelHandler tls() {
      return tls.newHandler(allocator);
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
