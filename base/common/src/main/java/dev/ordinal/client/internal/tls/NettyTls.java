package dev.ordinal.client.internal.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.util.List;
import java.util.stream.Stream;

/** Adapts {@link TlsCredentials} to Netty. */
public final class NettyTls {
  /** The versions of TLS, and their cipher suites with the cheapest first. */
  record Versions(List<String> names, List<String> ciphers) {}

  private static final Versions ONLY_1_3 =
      new Versions(
          List.of("TLSv1.3"),
          List.of(
              "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"));

  /** Of TLS 1.2 only the suites that HTTP/2 allows: ephemeral keys and authenticated encryption. */
  private static final Versions FROM_1_2 =
      new Versions(
          List.of("TLSv1.3", "TLSv1.2"),
          Stream.concat(
                  ONLY_1_3.ciphers().stream(),
                  Stream.of(
                      "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
                      "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                      "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
                      "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
                      "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
                      "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256"))
              .toList());

  private static final Role GRPC_CLIENT = new Role(ONLY_1_3, true, ClientAuth.NONE, List.of("h2"));

  /** For HTTP ports. */
  static final Role HTTP_SERVER = new Role(ONLY_1_3, false, ClientAuth.NONE, List.of("http/1.1"));

  /** What one side of a connection offers, whichever engine it uses. */
  record Role(Versions versions, boolean isClient, ClientAuth callers, List<String> protocols) {
    ApplicationProtocolConfig alpn() {
      return new ApplicationProtocolConfig(
          ApplicationProtocolConfig.Protocol.ALPN,
          ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
          ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
          protocols);
    }

    SslContext onJdk(TlsCredentials credentials) {
      return new JdkSslContext(
          credentials.context(),
          isClient,
          versions.ciphers(),
          SupportedCipherSuiteFilter.INSTANCE,
          alpn(),
          callers,
          versions.names().toArray(String[]::new),
          false);
    }
  }

  private NettyTls() {}

  /** For the gRPC channels of clients, which need no native library. */
  public static SslContext grpcClient(TlsCredentials credentials) {
    return GRPC_CLIENT.onJdk(credentials);
  }

  /** For the gRPC channels of a replica. */
  public static SslContext grpcPeer(TlsCredentials credentials) {
    return new NativeContext(credentials, GRPC_CLIENT);
  }

  /** For gRPC ports; {@code callers}: whether they need a certificate. */
  public static SslContext grpcServer(TlsCredentials credentials, ClientAuth callers) {
    return new NativeContext(credentials, new Role(ONLY_1_3, false, callers, List.of("h2")));
  }

  /**
   * For a port that serves gRPC and HTTP/1.1. A caller that offers both protocols gets HTTP/1.1:
   * gRPC clients offer only HTTP/2. It also takes TLS 1.2, the newest that older clients of etcd
   * offer.
   */
  public static SslContext grpcAndHttpServer(TlsCredentials credentials, ClientAuth callers) {
    return new NativeContext(
        credentials, new Role(FROM_1_2, false, callers, List.of("http/1.1", "h2")));
  }
}
