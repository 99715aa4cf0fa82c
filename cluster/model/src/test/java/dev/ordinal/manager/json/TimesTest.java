package dev.ordinal.manager.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimesTest {
  /** A new mapper takes milliseconds to inspect its types, and some callers ask once per job. */
  @Test
  void eachFormHasOneMapper() {
    assertThat(Times.MILLIS.mapper())
        .isSameAs(Times.MILLIS.mapper())
        .isNotSameAs(Times.TEXT.mapper());
  }
}
