package dev.ordinal.manager.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricPageTest {
  @ParameterizedTest
  @CsvSource({"0, 0", "100, 100", "12345678901, 12345678901", "0.25, 0.25"})
  void wholeNumbersAreWrittenAsIntegers(double value, String text) {
    assertThat(MetricPage.text(page -> page.gauge("a", value, "Any.")))
        .endsWith("\nordinal_a " + text + "\n");
  }
}
