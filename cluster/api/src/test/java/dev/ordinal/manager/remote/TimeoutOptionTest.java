package dev.ordinal.manager.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeoutOptionTest {
  @ParameterizedTest
  @CsvSource({
    "job --timeout 1m --json, job --timeout=54s0ms --json",
    "--timeout=10 job, --timeout=4s0ms job",
    "--timeout=2592000s7ms, --timeout=2591994s7ms",
    "job --json, job --json",
    "-- --timeout, -- --timeout",
    "job --timeout 6s, gives up",
    "--timeout=1ms, gives up"
  })
  void aRepeatedCommandGetsOnlyTheTimeThatIsLeft(String given, String repeated) {
    var words = TimeoutOption.shortened(List.of(given.split(" ")), Duration.ofSeconds(6));

    assertThat(words.map(left -> String.join(" ", left)).orElse("gives up")).isEqualTo(repeated);
  }
}
