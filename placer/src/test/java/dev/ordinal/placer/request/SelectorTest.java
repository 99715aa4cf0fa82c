package dev.ordinal.placer.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.journal.pool.PoolLabels;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SelectorTest {
  private static final PoolLabels LABELS = PoolLabels.of(Map.of("zone", "a", "gpu", "t4"));
  private static final List<String> PIECES =
      List.of("zone", "gpu", "a", "b", "=", "=", "!", "!=", "|", ",", " ", "\n", "é", "{");

  /** The syntax of placement.proto, written down independently. */
  private static final Pattern TERM =
      Pattern.compile("\\s*(!\\s*W|W(\\s*!?=\\s*W(\\s*\\|\\s*W)*)?)\\s*".replace("W", "[a-z]+"));

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "' '; true",
        "zone=a; true",
        "zone=b; false",
        "zone = b | a; true",
        "zone!=b|c; true",
        "zone!=b|a; false",
        "rack=a; false",
        "rack!=a; true",
        "gpu; true",
        "!gpu; false",
        "gpu, !spot, zone=a; true",
        "gpu, spot; false"
      })
  void allTermsMustHold(String text, boolean matches) {
    assertThat(Selector.parse(text).matches(LABELS)).isEqualTo(matches);
  }

  @ParameterizedTest
  @ValueSource(strings = {"zone=", "=a", "zone==a", "!zone=a", "zone=a|", "zone in a", "!"})
  void anErrorNamesTheTermAndShowsTheSyntax(String term) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Selector.parse("gpu," + term))
        .withMessageContainingAll("'" + term + "'", "zone=a|b");
  }

  @Test
  void aRandomTextIsAcceptedExactlyIfItHasTheSyntaxAndThenReadsBackAsItPrints() {
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      String text =
          random
              .ints(random.nextInt(1, 7), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining());
      if (text.isBlank() || Stream.of(text.split(",", -1)).allMatch(TERM.asMatchPredicate())) {
        Selector selector = Selector.parse(text);
        assertThat(Selector.parse(selector.toString())).as(text).isEqualTo(selector);
      } else {
        assertThatIllegalArgumentException().as(text).isThrownBy(() -> Selector.parse(text));
      }
    }
  }
}
