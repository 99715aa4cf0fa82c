package dev.ordinal.client.internal.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.PrivateKey;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The context of an HTTP port on BoringSSL, which follows the files of its credentials. Where
 * Netty's native library is missing, or cannot use the key, it is the JDK's context.
 */
final class NativeContext implements Supplier<SslContext> {
  private static final Logger LOG = LoggerFactory.getLogger(NativeContext.class);
  private static final Set<String> KEY_ALGORITHMS = Set.of("EC", "RSA");

  private final TlsCredentials credentials;
  private Material material;
  private SslContext context;

  NativeContext(TlsCredentials credentials) {
    this.credentials = credentials;
    this.material = credentials.material();
    this.context = contextOf(material, credentials);
  }

  @Override
  public synchronized SslContext get() {
    Material present = credentials.material();
    if (!present.equals(material)) {
      material = present;
      context = contextOf(present, credentials);
    }
    return context;
  }

  private static SslContext contextOf(Material material, TlsCredentials credentials) {
    PrivateKey key = material.key();
    if (!OpenSsl.isAvailable()) {
      return ofJdk(credentials, "BoringSSL cannot be loaded: " + OpenSsl.unavailabilityCause());
    }
    if (key == null || !KEY_ALGORITHMS.contains(key.getAlgorithm())) {
      return ofJdk(credentials, "the private key is neither EC nor RSA");
    }
    try {
      return SslContextBuilder.forServer(key, material.chain())
          .sslProvider(SslProvider.OPENSSL)
          .protocols("TLSv1.3")
          .build();
    } catch (SSLException e) {
      return ofJdk(credentials, e.getMessage());
    }
  }

  private static SslContext ofJdk(TlsCredentials credentials, @Nullable String reason) {
    LOG.warn("new connections use the slower TLS of the JDK: {}", reason);
    return NettyTls.httpServer(credentials);
  }
}
