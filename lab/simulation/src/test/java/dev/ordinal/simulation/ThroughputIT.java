package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group of three and one of five lose a member: that costs an election at most. */
@Tag("simulation")
class ThroughputIT {
  @ParameterizedTest
  @ValueSource(longs = {1, 6})
  void aMissingMemberCostsLessThanATenth(long seed) {
    Throughput throughput = Throughput.of(seed);
    assertThat(throughput.leastShare())
        .as(throughput.toString())
        .isGreaterThan(Throughput.SHARE_MIN);
  }
}
