package dev.ordinal.client.internal.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The side of a TLS connection that a certificate may be used for (RFC 5280, 4.2.1.12). */
public enum Usage {
  SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
  CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

  private static final String ANY = "2.5.29.37.0";

  private final String label;
  private final String identifier;

  Usage(String label, String identifier) {
    this.label = label;
    this.identifier = identifier;
  }

  /** What {@code certificate} lacks for this usage, as in "the key usage digitalSignature". */
  public Optional<String> missingIn(X509Certificate certificate) {
    boolean[] keyUsage = certificate.getKeyUsage();
    if (keyUsage != null && !keyUsage[0]) {
      return Optional.of("the key usage digitalSignature");
    }
    return isAllowedBy(certificate)
        ? Optional.empty()
        : Optional.of("the extended key usage " + label);
  }

  private boolean isAllowedBy(X509Certificate certificate) {
    try {
      List<String> allowed = certificate.getExtendedKeyUsage();
      return allowed == null || allowed.contains(identifier) || allowed.contains(ANY);
    } catch (CertificateParsingException unreadable) {
      return false;
    }
  }
}
