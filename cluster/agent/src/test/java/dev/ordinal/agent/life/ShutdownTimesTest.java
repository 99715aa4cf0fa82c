package dev.ordinal.agent.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownTimesTest {
  @ParameterizedTest
  @CsvSource({"175, 30, 125, 10", "20, 4, 12, 2"})
  void theStepsShareTheTime(long total, long draining, long stopping, long last) {
    ShutdownTimes times = new ShutdownTimes(Duration.ofSeconds(total));
    assertThat(
            Stream.of(times.draining(), times.stopping(), times.daemons(), times.reporting())
                .map(Duration::toSeconds))
        .containsExactly(draining, stopping, last, last);
  }
}
