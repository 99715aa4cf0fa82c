package dev.ordinal.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
  private static final Duration FIRST = Duration.ofMillis(10);
  private static final Duration MAX = Duration.ofMillis(500);

  @ParameterizedTest
  @CsvSource({"0, 10", "1, 10", "2, 20", "6, 320", "7, 500", "65, 500", "2147483647, 500"})
  void theCeilingDoublesUpToTheMaximum(int failures, long millis) {
    assertThat(Backoff.ceiling(FIRST, MAX, failures)).hasMillis(millis);
  }

  @Test
  void delaysFillTheUpperHalfOfTheCeiling() {
    Backoff backoff = new Backoff(FIRST, MAX, new Random(1));
    assertThat(Stream.generate(() -> backoff.delay(2).toMillis()).limit(1_000))
        .allMatch(millis -> millis >= 10 && millis <= 20)
        .contains(10L, 15L, 19L);
  }

  @Test
  void failuresAreCountedUntilAReset() {
    Backoff backoff = new Backoff(FIRST, MAX, () -> 0L);
    assertThat(delays(backoff))
        .extracting(Duration::toMillis)
        .startsWith(10L, 20L, 40L)
        .endsWith(500L);
    backoff.reset();
    assertThat(backoff.next()).isEqualTo(FIRST);
  }

  @Test
  void theSeedDecidesTheDelays() {
    assertThat(delays(new Backoff(FIRST, MAX, new Random(1))))
        .isEqualTo(delays(new Backoff(FIRST, MAX, new Random(1))))
        .isNotEqualTo(delays(new Backoff(FIRST, MAX, new Random(2))));
  }

  @Test
  void aNegativeBoundIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Backoff(FIRST.negated(), MAX))
        .withMessageContaining("negative");
  }

  private static List<Duration> delays(Backoff backoff) {
    return Stream.generate(backoff::next).limit(100).toList();
  }
}
