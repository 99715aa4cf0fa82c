package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.TypeConversionException;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "0s, PT0S",
    "250ms, PT0.25S",
    "10m, PT10M",
    "36H, PT36H",
    "007 d, P7D",
    "999999w, P6999993D",
    "1h30m, PT90M",
    "1 hour 30 Minutes, PT90M"
  })
  void numbersWithUnitsAreAdded(String text, Duration expected) {
    assertThat(new Grammar.TimeWithUnit().convert(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'', is no duration",
    "7, is no duration",
    "-1m, is no duration",
    "1.5h, is no duration",
    "1h30, is no duration",
    "1000000000s, is no duration",
    "3M, has the unknown unit",
    "999999999w 1s, is too long"
  })
  void anErrorNamesTheTextAndTheReason(String text, String reason) {
    assertThatThrownBy(() -> new Grammar.TimeWithUnit().convert(text))
        .isInstanceOf(TypeConversionException.class)
        .hasMessageStartingWith("'" + text + "' " + reason);
  }

  @Test
  void aHugeTextIsNoDuration() {
    assertThat(Durations.parse("1s".repeat(100_000))).isEmpty();
  }
}
