package dev.ordinal.kubernetes.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FoundingTest {
  private static final Founding NONE = new Founding(new UUID(0, 1), Map.of());

  @Test
  void onlyTheFirstVolumeOfANodeFounds() {
    Founding founding = NONE.claimed(1, "first").claimed(1, "second");
    assertThat(founding.allows(1, "second")).isFalse();
    assertThat(founding.claimed(1, "first").allows(1, "first")).isTrue();
  }

  @Test
  void aLateNodeStillFoundsAfterAnotherHasRestarted() {
    assertThat(NONE.claimed(1, "a").started(1).claimed(2, "b").allows(2, "b")).isTrue();
  }

  @Test
  void noNodeFoundsAStoreThatIsOlderThanItsRecord() {
    for (int node = 1; node <= 3; node++) {
      assertThat(NONE.started(3).claimed(node, "a").allows(node, "a")).isFalse();
    }
  }

  @Test
  void aNewStoreDoesNotEraseTheRecordOfAnEarlierOne() {
    Founding earlier = NONE.claimed(1, "a").withDomain("");
    Founding later = new Founding(new UUID(0, 2), earlier.entries()).claimed(1, "b");
    assertThat(later.allows(1, "b")).isTrue();
    assertThat(later.domain()).isEmpty();

    Founding rolledBack = new Founding(NONE.cluster(), later.entries());
    assertThat(rolledBack.claimed(1, "c").allows(1, "c")).isFalse();
    assertThat(rolledBack.withDomain(".shop.svc").domain()).hasValue("");
  }
}
