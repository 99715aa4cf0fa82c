package dev.ordinal.kubernetes;

import dev.ordinal.client.internal.tls.TlsCredentials;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;

/** The validity of the certificate that a copy shows the API server. */
record ServerCertificate(TlsCredentials credentials, InstantSource clock) {
  private Instant end() {
    return credentials.chain().stream()
        .map(each -> each.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  long remainingSeconds() {
    return Duration.between(clock.instant(), end()).toSeconds();
  }

  /** Why the API server would reject it. */
  Optional<String> problem() {
    Instant now = clock.instant();
    if (end().isBefore(now)) {
      return Optional.of("its certificate expired at %s; renew it".formatted(end()));
    }
    return credentials.chain().stream()
        .map(X509Certificate::getNotBefore)
        .map(start -> start.toInstant())
        .filter(now::isBefore)
        .findFirst()
        .map("its certificate is not valid before %s; check the clocks"::formatted);
  }
}
