package dev.ordinal.kubernetes.pod;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateFolder.Authority;
import dev.ordinal.server.certificate.CertificateSubject;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The certificate that a pod issues to itself, and the life of the authority that all share. */
final class OwnCertificate {
  static final Duration VALIDITY = Duration.ofDays(90);
  static final Duration RENEWAL_AGE = Duration.ofDays(30);

  /** An authority gets its successor this long before it expires. */
  static final Duration SUCCESSION = Duration.ofDays(365);

  /** By then, every pod has a certificate of the successor. */
  static final Duration OVERLAP = Duration.ofDays(1);

  private static final String PEM_END = "-----END CERTIFICATE-----";

  private final Path file;
  private final CertificateSubject subject;
  private @Nullable Authority issuer;
  private Instant issued = Instant.MIN;

  OwnCertificate(Path file, List<String> hosts) {
    this.file = file;
    this.subject = new CertificateSubject.Node(hosts);
  }

  /** What should replace {@code stored}, which is null at first. The signer is listed first. */
  static Authority renewed(@Nullable Authority stored, Instant now) {
    if (stored == null) {
      return CertificateFolder.newAuthority();
    }
    X509Certificate signer = pem(stored.certificate()).certificates().getFirst();
    if (now.plus(SUCCESSION).isAfter(signer.getNotAfter().toInstant())) {
      Authority next = CertificateFolder.newAuthority();
      boolean isValid = now.plus(OVERLAP).isBefore(signer.getNotAfter().toInstant());
      return isValid ? new Authority(next.certificate() + signerOf(stored), next.key()) : next;
    }
    boolean hasOverlapped = now.minus(OVERLAP).isAfter(signer.getNotBefore().toInstant());
    return hasOverlapped ? new Authority(signerOf(stored), stored.key()) : stored;
  }

  private static String signerOf(Authority authority) {
    String all = authority.certificate();
    return all.substring(0, all.indexOf(PEM_END)) + PEM_END + "\n";
  }

  /** Writes the file if the authority has changed, or the certificate is old. */
  void renew(Authority authority, Instant now) {
    if (!authority.equals(issuer) || !now.isBefore(issued.plus(RENEWAL_AGE))) {
      X509Certificate _ =
          CertificateFolder.signedBy(file, pem(authority.certificate()), pem(authority.key()))
              .issue(subject, VALIDITY, file);
      issuer = authority;
      issued = now;
    }
  }

  private static Pem pem(String text) {
    return new Pem(Path.of("the authority's Secret"), text);
  }
}
