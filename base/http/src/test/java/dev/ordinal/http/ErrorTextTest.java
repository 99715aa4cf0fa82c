package dev.ordinal.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ErrorTextTest {
  @Test
  void whatAnErrorQuotesActsOnNoTerminal() {
    assertThat(ErrorText.of("A name has letters, not 'a\u001b[2J\nRUNNING\u202e'."))
        .isEqualTo("A name has letters, not 'a\\x1b[2J\\x0aRUNNING\\xe2\\x80\\xae'.");
  }

  @Test
  void aLongValueIsNotRepeatedWhole() {
    assertThat(
            ErrorText.of("A name has 1 to 255 letters, not '%s'.".formatted("x".repeat(900_000))))
        .startsWith("A name has 1 to 255 letters, not 'xxx")
        .contains("more letters]")
        .endsWith("xxx'.")
        .hasSizeLessThan(1_100);
  }
}
