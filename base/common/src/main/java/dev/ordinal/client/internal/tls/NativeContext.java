package dev.ordinal.client.internal.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.PrivateKey;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A context on BoringSSL, which follows the files of its credentials. It is the JDK's context where
 * Netty's native library is missing, or might not be able to use the key of either side.
 */
final class NativeContext extends SslContext {
  private static final Logger LOG = LoggerFactory.getLogger(NativeContext.class);
  private static final Set<String> KEY_ALGORITHMS = Set.of("EC", "RSA");

  /** BoringSSL's session tickets last for days, but only as long as the context that made them. */
  private static final long LIFE_NANOS =
      TimeUnit.SECONDS.toNanos(TlsCredentials.SESSION_SECONDS_MAX);

  private final TlsCredentials credentials;
  private final NettyTls.Role role;
  private final SslContext jdk;
  private TlsCredentials.Loaded loaded;
  private SslContext context;
  private long madeNanos = System.nanoTime();

  NativeContext(TlsCredentials credentials, NettyTls.Role role) {
    this.credentials = credentials;
    this.role = role;
    this.jdk = role.onJdk(credentials);
    this.loaded = credentials.present();
    this.context = contextOf(loaded);
  }

  private synchronized SslContext present() {
    TlsCredentials.Loaded files = credentials.present();
    long now = System.nanoTime();
    if (!files.equals(loaded) || (!context.equals(jdk) && now - madeNanos >= LIFE_NANOS)) {
      loaded = files;
      madeNanos = now;
      context = contextOf(files);
    }
    return context;
  }

  private SslContext contextOf(TlsCredentials.Loaded files) {
    Material material = files.material();
    PrivateKey key = material.key();
    if ((role.isClient() || role.callers() != ClientAuth.NONE) && material.trustsForeignKeys()) {
      // BoringSSL verifies no signature of Ed25519, Ed448, P-521 or RSA-PSS keys. A caller with
      // such a key would silently show no certificate.
      return jdk;
    }
    if (key == null || !KEY_ALGORITHMS.contains(key.getAlgorithm())) {
      return slower("the private key is neither EC nor RSA");
    }
    if (!OpenSsl.isAvailable()) {
      return slower("BoringSSL cannot be loaded: " + OpenSsl.unavailabilityCause());
    }
    try {
      SslContext made = builder(key, material).trustManager(files.trust()).build();
      // Tickets need no cache, which would hold native memory for each past connection.
      ((OpenSslSessionContext) made.sessionContext()).setSessionCacheEnabled(false);
      return made;
    } catch (SSLException e) {
      return slower(String.valueOf(e.getMessage()));
    }
  }

  private SslContextBuilder builder(PrivateKey key, Material material) {
    SslContextBuilder builder =
        role.isClient()
            ? SslContextBuilder.forClient().keyManager(key, material.chain())
            : SslContextBuilder.forServer(key, material.chain());
    return builder
        .sslProvider(SslProvider.OPENSSL)
        .protocols(role.versions().names())
        .ciphers(role.versions().ciphers(), SupportedCipherSuiteFilter.INSTANCE)
        .applicationProtocolConfig(role.alpn())
        .clientAuth(role.callers())
        // gRPC runs a client's tasks, which check the server's certificate, on other threads.
        .option(OpenSslContextOption.USE_TASKS, role.isClient());
  }

  private SslContext slower(String reason) {
    LOG.warn("new connections use the slower TLS of the JDK: {}", reason);
    return jdk;
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return present().newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
    return present().newEngine(allocator, host, port);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return present().sessionContext();
  }

  @Override
  public boolean isClient() {
    return role.isClient();
  }

  @Override
  public List<String> cipherSuites() {
    return jdk.cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // Netty still requires it, and gRPC calls it.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return jdk.applicationProtocolNegotiator();
  }
}
