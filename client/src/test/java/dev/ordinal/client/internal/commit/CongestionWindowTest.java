package dev.ordinal.client.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CongestionWindowTest {
  private final CongestionWindow window = new CongestionWindow();

  @Test
  void nothingIsBoundedUntilTheLeaderRefuses() {
    window.taken();
    assertThat(window.left(1_000_000)).isPositive();
  }

  @Test
  void aRefusalHalvesAndARoundThatIsTakenAddsOne() {
    window.refused(99);
    assertThat(window.left(0)).isEqualTo(50);
    for (int i = 0; i < 50; i++) {
      window.taken();
    }
    assertThat(window.left(0)).isEqualTo(51);
    assertThat(window.left(51)).isZero();
  }

  @Test
  void oneAtATimeIsAlwaysAllowed() {
    for (int i = 0; i < 10; i++) {
      window.refused(1);
    }
    assertThat(window.left(0)).isEqualTo(1);
  }
}
