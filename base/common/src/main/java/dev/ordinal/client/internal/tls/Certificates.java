package dev.ordinal.client.internal.tls;

import dev.ordinal.common.Printable;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import javax.security.auth.x500.X500Principal;

/** Facts about certificates. */
final class Certificates {
  /** Valid ones are greater than others; then those that expire later. */
  static final Comparator<X509Certificate> BY_REMAINING_VALIDITY =
      Comparator.comparing(Certificates::isValid).thenComparing(Certificates::end);

  /** Messages travel in headers, whose size is limited. */
  private static final int NAME_CHARACTERS_MAX = 200;

  private Certificates() {}

  static Instant start(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant();
  }

  static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  static boolean isValid(X509Certificate certificate) {
    Instant now = Instant.now();
    return !now.isBefore(start(certificate)) && !now.isAfter(end(certificate));
  }

  static boolean isRoot(X509Certificate certificate) {
    return isSignedBy(certificate, certificate);
  }

  /** The name alone does not tell: an authority may keep its name and change its key. */
  static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
    if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException otherKey) {
      return false;
    }
  }

  /** For messages. */
  static String subject(X509Certificate certificate) {
    return quoted(certificate.getSubjectX500Principal());
  }

  /** For messages. */
  static String issuer(X509Certificate certificate) {
    return quoted(certificate.getIssuerX500Principal());
  }

  private static String quoted(X500Principal principal) {
    String name = principal.getName();
    if (name.isEmpty()) {
      return "no subject";
    }
    boolean isLong = name.length() > NAME_CHARACTERS_MAX;
    return "'" + Printable.of(isLong ? name.substring(0, NAME_CHARACTERS_MAX) + "..." : name) + "'";
  }
}
