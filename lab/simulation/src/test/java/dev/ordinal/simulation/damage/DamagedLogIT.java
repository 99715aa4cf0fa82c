package dev.ordinal.simulation.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("journal")
class DamagedLogIT {
  private static final int SEEDS = 40;

  @Test
  void whateverHappensToOneFileNoLossGoesUnseen() {
    assertThat(LongStream.rangeClosed(1, SEEDS).mapToObj(new DamagedLog()))
        .allMatch(String::isEmpty);
  }
}
