package dev.ordinal.placer.request;

import static dev.ordinal.placer.rig.Wish.template;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateTest {
  private static final Machine MACHINE =
      new Machine(Key.of("node/n1"), "node/".length(), PoolLabels.of(Map.of("zone", "a")));
  private static final SortedMap<String, String> MEANINGS =
      new TreeMap<>(Map.of("{{", "{", "{name}", "n1", "{machine}", "node/n1", "{label:zone}", "a"));
  private static final List<String> PIECES =
      List.of(
          "{", "}", "{name}", "{machine}", "{label:zone}", "name", "/", "$1", "\\", "ÿ", "\n", "X");

  private record Machine(Key key, int prefixLength, PoolLabels labels)
      implements Template.Subject {}

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "port/{name}/80; port/n1/80",
        "{machine}@{label:zone}; node/n1@a",
        "{{name}; {name}",
        "{\"on\": \"{name}\"}; {\"on\": \"n1\"}"
      })
  void placeholdersStandForTheMachine(String text, String filled) {
    assertThat(template(text).on(MACHINE)).isEqualTo(Key.of(filled));
  }

  @Test
  void aMachineWithoutTheLabelGivesNothing() {
    assertThat(template("apart/{label:rack}").on(MACHINE)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{node}", "{name", "{label:}", "{label:a b}"})
  void anErrorNamesThePlaceholderAndTheKnownOnes(String placeholder) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> template("run/" + placeholder))
        .withMessageContainingAll("'" + placeholder + "'", "{label:NAME}");
  }

  @Test
  void randomBytesAreReadAsAPlainScannerReadsThem() {
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      String text =
          random
              .ints(random.nextInt(8), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining());
      byte[] bytes = text.getBytes(ISO_8859_1);
      String expected = scan(text);
      if (expected == null) {
        assertThatIllegalArgumentException().as(text).isThrownBy(() -> Template.parse(bytes));
      } else {
        Template template = Template.parse(bytes);
        Key filled = Key.wrap(expected.getBytes(ISO_8859_1));
        assertThat(template.on(MACHINE)).as(text).isEqualTo(filled);
        assertThat(template.roots(List.of(Key.of("node/"))))
            .as(text)
            .anyMatch(root -> KeyRange.under(root).contains(filled));
      }
    }
  }

  /** Null if {@code text} is not a template. */
  private static @Nullable String scan(String text) {
    StringBuilder filled = new StringBuilder();
    for (String rest = text; !rest.isEmpty(); ) {
      String token =
          MEANINGS.keySet().stream()
              .filter(rest::startsWith)
              .findFirst()
              .orElse(rest.substring(0, 1));
      if (token.length() == 1 && rest.matches("(?s)\\{[a-z].*")) {
        return null;
      }
      filled.append(MEANINGS.getOrDefault(token, token));
      rest = rest.substring(token.length());
    }
    return filled.toString();
  }
}
