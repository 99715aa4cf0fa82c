package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.testsupport.Seeds;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Admissions and corrections are safe in any order, and the pools end equal to the nodes. */
@Tag("kubernetes")
class InterleavingsIT {
  private static final int STEPS = 3000;

  @AutoClose private final EmbeddedStore store = EmbeddedStore.start();

  @AutoClose
  private final OrdinalClient client =
      OrdinalClient.builder(store.addresses())
          .commitTimeout(Duration.ofMinutes(2))
          .readTimeout(Duration.ofMinutes(2))
          .build();

  private int run(long seed, boolean trustsCaches) {
    try {
      return new Interleaving(client, seed + "/", seed, trustsCaches).run(STEPS);
    } catch (AssertionError e) {
      throw new AssertionError(
          "repeat with .ci/check --long InterleavingsIT#newSeedsHoldToo -Dordinal.seed=" + seed, e);
    }
  }

  @Test
  void noNodeIsOverbookedAndNothingLeaks() {
    assertThat(LongStream.rangeClosed(1, 12).map(seed -> run(seed, false)).sum())
        .as("bindings and resizes that took effect")
        .isGreaterThan(200);
  }

  @Test
  void theModelNoticesACorrectionFromAStaleCache() {
    assertThatThrownBy(() -> LongStream.rangeClosed(1, 12).forEach(seed -> run(seed, true)))
        .cause()
        .hasMessageContaining("each admitted pod is charged");
  }

  @Test
  @Tag("sweep")
  void newSeedsHoldToo() {
    Seeds.sweep(seed -> run(seed, false));
  }
}
