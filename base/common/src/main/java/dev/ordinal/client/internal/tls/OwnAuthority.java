package dev.ordinal.client.internal.tls;

import java.security.cert.X509Certificate;

/** The authorities that {@code ./ordinal cert} creates. It issues only P-256 keys with them. */
public final class OwnAuthority {
  /** How their common name begins. */
  public static final String NAME_PREFIX = "Ordinal CA ";

  private OwnAuthority() {}

  static boolean is(X509Certificate authority) {
    return CertificateIdentity.of(authority).orElse("").startsWith(NAME_PREFIX);
  }
}
