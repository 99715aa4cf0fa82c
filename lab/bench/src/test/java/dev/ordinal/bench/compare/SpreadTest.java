package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpreadTest {
  @Test
  void theMiddleWindowCountsWhateverTheirOrder() {
    assertThat(Spread.of(List.of(90.0, 400.0, 100.0))).isEqualTo(new Spread(100, 90, 400));
    assertThat(Spread.of(List.of(4.0, 1.0)).median()).isEqualTo(2.5);
  }

  @Test
  void percentAreHalfTheDistanceOfTheExtremes() {
    assertThat(new Spread(100, 95, 115).percent()).isEqualTo(10);
    assertThat(new Spread(0, 0, 0).percent()).isZero();
  }
}
