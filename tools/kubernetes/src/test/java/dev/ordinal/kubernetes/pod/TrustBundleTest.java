package dev.ordinal.kubernetes.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrustBundleTest {
  private static final Instant START = Instant.EPOCH;

  private final TrustBundle oldPod = new TrustBundle();
  private final TrustBundle newPod = new TrustBundle();

  private static String pem(String... names) {
    return Stream.of(names)
        .map("-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----"::formatted)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void podsWithDifferentAuthoritiesAgreeOnOneBundle() {
    String published = oldPod.next("", pem("old") + "\n", START);
    published = newPod.next(published, pem("new") + "\n", START);

    assertThat(published).isEqualTo(pem("new", "old"));
    assertThat(oldPod.next(published, pem("old"), START)).isEqualTo(published);
    assertThat(newPod.next(published, pem("new"), START)).isEqualTo(published);
  }

  @Test
  void anotherAuthorityIsRemovedAfterTheOverlap() {
    String both = pem("new", "old");
    Instant end = START.plus(TrustBundle.OVERLAP);

    assertThat(newPod.next(both, pem("new"), START)).isEqualTo(both);
    assertThat(newPod.next(both, pem("new"), end.minusSeconds(1))).isEqualTo(both);
    assertThat(newPod.next(both, pem("new"), end)).isEqualTo(pem("new"));
  }

  @Test
  void frequentRenewalsKeepOnlyTheLatestAuthorities() {
    String published = "";
    for (int renewal = 1; renewal <= 9; renewal++) {
      published = newPod.next(published, pem("n" + renewal), START);
    }
    assertThat(published).isEqualTo(pem("n9", "n8", "n7", "n6", "n5"));
  }
}
