package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SinceTest {
  private static final Clock NOW =
      Clock.fixed(Instant.parse("2026-03-02T10:00:00Z"), ZoneOffset.UTC);

  @ParameterizedTest
  @CsvSource({
    "90s, 2026-03-02T09:58:30Z",
    "10m, 2026-03-02T09:50:00Z",
    "2h, 2026-03-02T08:00:00Z",
    "1d, 2026-03-01T10:00:00Z",
    "10m ago, 2026-03-02T09:50:00Z",
    "2026-01-01 12:00 CET, 2026-01-01T11:00:00Z",
    "2026-01-01T12:00:00+02:00, 2026-01-01T10:00:00Z"
  })
  void sinceIsAnAgeOrATime(String text, Instant time) {
    assertThat(Grammar.Since.parse(text, NOW)).isEqualTo(time);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10", "-1m", "yesterday", "+999999999-01-01T00:00:00Z"})
  void anythingElseIsRefused(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Grammar.Since.parse(text, NOW))
        .withMessageContaining("'" + text + "'");
  }
}
