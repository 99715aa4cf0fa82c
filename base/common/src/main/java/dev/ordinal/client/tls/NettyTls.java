package dev.ordinal.client.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.util.List;

/** Adapts {@link TlsCredentials} to Netty. */
public final class NettyTls {
  private static final String[] PROTOCOLS = {"TLSv1.3"};

  /** The cheapest first. */
  private static final List<String> CIPHERS =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

  private NettyTls() {}

  /** For gRPC channels. */
  public static SslContext grpcClient(TlsCredentials credentials) {
    return context(credentials, true, ClientAuth.NONE, "h2");
  }

  /** For gRPC ports; {@code callers}: whether they need a certificate. */
  public static SslContext grpcServer(TlsCredentials credentials, ClientAuth callers) {
    return context(credentials, false, callers, "h2");
  }

  /**
   * For a port that serves gRPC and HTTP/1.1, where certificates are optional. A caller that offers
   * both protocols gets HTTP/1.1: gRPC clients offer only HTTP/2.
   */
  public static SslContext grpcAndHttpServer(TlsCredentials credentials) {
    return context(credentials, false, ClientAuth.OPTIONAL, "http/1.1", "h2");
  }

  /** For HTTP ports. */
  static SslContext httpServer(TlsCredentials credentials) {
    return context(credentials, false, ClientAuth.NONE, "http/1.1");
  }

  private static SslContext context(
      TlsCredentials credentials, boolean client, ClientAuth callers, String... protocols) {
    return new JdkSslContext(
        credentials.context(),
        client,
        CIPHERS,
        SupportedCipherSuiteFilter.INSTANCE,
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            protocols),
        callers,
        PROTOCOLS,
        false);
  }
}
