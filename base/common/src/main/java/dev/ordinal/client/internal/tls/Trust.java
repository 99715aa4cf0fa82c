package dev.ordinal.client.internal.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose certificates are trusted, and names the cause of a refusal. The JDK validates them.
 * Callers and peers are checked only against authorities that the operator named.
 */
final class Trust extends X509ExtendedTrustManager {
  /** TLS 1.3 has no key exchange that depends on the certificate. */
  private static final String ANY_KEY_EXCHANGE = "UNKNOWN";

  /** Null: nobody is trusted. */
  private final @Nullable X509ExtendedTrustManager callers;

  private final @Nullable X509ExtendedTrustManager servers;
  private final TlsCredentials.Use use;

  Trust(Material material, TlsCredentials.Use use) throws GeneralSecurityException, IOException {
    this.use = use;
    this.callers = material.hasAuthority() ? validator(material.authorities()) : null;
    this.servers =
        callers == null && use == TlsCredentials.Use.PROGRAM ? validator(List.of()) : callers;
  }

  /** Without {@code authorities}, it trusts those of the Java runtime. */
  private static X509ExtendedTrustManager validator(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = authorities.isEmpty() ? null : Material.emptyStore();
    if (store != null) {
      for (X509Certificate each : authorities) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  private interface Check {
    void by(X509ExtendedTrustManager validator) throws CertificateException;
  }

  private void check(X509Certificate[] chain, Usage usage, Check check) throws CertificateRefused {
    X509ExtendedTrustManager validator = usage == Usage.SERVER ? servers : callers;
    if (validator == null) {
      throw new CertificateRefused(
          "cannot be checked (%s): the server has no authority; start it with --tls-ca"
              .formatted(Certificates.subject(chain[0])));
    }
    try {
      check.by(validator);
    } catch (CertificateException e) {
      throw CertificateRefused.of(List.of(chain), usage, e);
    }
  }

  void verifyCaller(X509Certificate[] chain) throws CertificateRefused {
    check(chain, Usage.CLIENT, jdk -> jdk.checkClientTrusted(chain, ANY_KEY_EXCHANGE));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateRefused {
    if (use == TlsCredentials.Use.PROGRAM) {
      verifyCaller(chain);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateRefused {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateRefused {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateRefused {
    check(chain, Usage.SERVER, jdk -> jdk.checkServerTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateRefused {
    check(chain, Usage.SERVER, jdk -> jdk.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateRefused {
    check(chain, Usage.SERVER, jdk -> jdk.checkServerTrusted(chain, type, engine));
  }

  /** None: a client withholds a certificate of an unlisted issuer, and never learns the cause. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
