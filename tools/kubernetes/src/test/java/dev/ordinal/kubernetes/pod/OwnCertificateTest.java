package dev.ordinal.kubernetes.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.server.certificate.CertificateFolder.Authority;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnCertificateTest {
  private final Instant now = Instant.now();
  private final Authority first = OwnCertificate.renewed(null, now);
  private final Instant end = certificates(first).getFirst().getNotAfter().toInstant();

  private static List<X509Certificate> certificates(Authority authority) {
    return new Pem(Path.of("test"), authority.certificate()).certificates();
  }

  @Test
  void anAuthorityStaysUntilItsLastYear() {
    assertThat(OwnCertificate.renewed(first, now)).isEqualTo(first);
    assertThat(OwnCertificate.renewed(first, end.minus(Duration.ofDays(366)))).isEqualTo(first);
  }

  @Test
  void itsSuccessorSignsAtOnceAndBothAreTrustedForADay() {
    Authority both = OwnCertificate.renewed(first, end.minus(Duration.ofDays(364)));

    assertThat(both.key()).isNotEqualTo(first.key());
    assertThat(certificates(both)).hasSize(2).endsWith(certificates(first).getFirst());
    assertThat(OwnCertificate.renewed(both, now.plus(Duration.ofHours(20)))).isEqualTo(both);
    Authority later = OwnCertificate.renewed(both, now.plus(Duration.ofDays(2)));
    assertThat(later.key()).isEqualTo(both.key());
    assertThat(certificates(later)).containsExactly(certificates(both).getFirst());
  }

  @Test
  void anExpiredAuthorityIsNotTrustedAnyLonger() {
    assertThat(certificates(OwnCertificate.renewed(first, end.plusSeconds(1))))
        .hasSize(1)
        .doesNotContainAnyElementsOf(certificates(first));
  }

  @Test
  void aCertificateIsRenewedWhenItIsOldOrHasAnotherAuthority(@TempDir Path folder)
      throws Exception {
    Path file = folder.resolve("own.pem");
    OwnCertificate own = new OwnCertificate(file, List.of("webhook.test.svc", "127.0.0.2"));
    own.renew(first, now);
    X509Certificate issued = Pem.read(file).certificates().getFirst();

    own.renew(first, now.plus(Duration.ofDays(29)));
    assertThat(Pem.read(file).certificates()).startsWith(issued);

    Instant due = now.plus(Duration.ofDays(30));
    own.renew(first, due);
    assertThat(Pem.read(file).certificates()).doesNotContain(issued);

    Authority other = OwnCertificate.renewed(null, now);
    own.renew(other, due);
    Pem.read(file).certificates().getFirst().verify(certificates(other).getFirst().getPublicKey());
  }
}
