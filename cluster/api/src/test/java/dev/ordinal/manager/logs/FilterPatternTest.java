package dev.ordinal.manager.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.model.EcsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterPatternTest {
  private static final String JSON =
      """
      INFO {"level": "error", "status": 503, "ok": false, "user": {"ids": [7, 8], "mail": null}}\
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '\'',
      textBlock =
          """
          '';                                              true
          INFO error;                                      true
          INFO ERROR;                                      false
          "status\\": 503";                                true
          "503 status";                                    false
          ?WARN ?INFO;                                     true
          ?WARN ?FATAL;                                    false
          ?WARN INFO;                                      true
          INFO -error;                                     false
          -"no such";                                      true
          %5\\d{2}%;                                       true
          %^error%;                                        false
          { $.level = "error" };                           true
          {$.level=err*};                                  true
          { $.level != "error" };                          false
          { $.level = %^e.r% };                            true
          { $.status >= 500 && $.status < 600 };           true
          { $.status = 5.03e2 };                           true
          { $.status > 503 || $.status <= 502 };           false
          { ($.status = 1 || $.ok IS FALSE) && $.user.mail IS NULL }; true
          { $.user.ids[1] = 8 };                           true
          { $.user.ids[*] = 7 };                           true
          { $.user.ids[2] = 8 };                           false
          { $.other NOT EXISTS };                          true
          { $.other != 1 };                                false
          """)
  void aPatternSelectsMessages(String pattern, boolean matches) {
    assertThat(FilterPattern.parse(pattern).test(JSON)).isEqualTo(matches);
  }

  @Test
  void aJsonPatternNeverMatchesOtherText() {
    assertThat(FilterPattern.parse("{ $.a NOT EXISTS }").test("{ oops")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ip, user]",
        "\"open",
        "%open",
        "%[%",
        "%(a{999}){999}%",
        "-",
        "{",
        "{ $.a }",
        "{ a = 1 }",
        "{ $.a > x }",
        "{ $.a = 1 } more",
        "{ ($.a = 1 }",
        "{ $.a IS ODD }"
      })
  void anInvalidPatternIsRefusedAndQuoted(String pattern) {
    assertThatThrownBy(() -> FilterPattern.parse(pattern))
        .isInstanceOf(EcsException.class)
        .hasMessageContaining(pattern);
  }
}
