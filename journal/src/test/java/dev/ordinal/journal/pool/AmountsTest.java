package dev.ordinal.journal.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The parser accepts exactly the texts that transaction.proto describes. */
final class AmountsTest {
  private static final long SEED = Long.getLong("ordinal.seed", 1);
  private static final Pattern TERM = Pattern.compile("([A-Za-z0-9._/-]{1,63})=([0-9]+)");
  private static final List<String> NAMES =
      List.of("a", "a-", "a0", "aa", "Z", "_", "7", "x.io/gpu", "n".repeat(63), "n".repeat(64));

  /** The last two overflow to numbers that are not negative. */
  private static final List<String> NUMBERS =
      List.of(
          "0",
          "1",
          "10",
          "007",
          "0".repeat(30) + "1",
          "9223372036854775807",
          "9223372036854775808",
          "1/2",
          "18446744073709551616",
          "92233720368547758081");

  /** The separators, and the neighbours of each range of valid characters. */
  private static final String DAMAGE = " =/,+-:@[^`{\t\n\0é";

  @Test
  void randomTextsMeanWhatTheGrammarSays() {
    Random random = new Random(SEED);
    int valid = 0;
    for (int i = 0; i < 5_000; i++) {
      String text = text(random);
      String expected = byGrammar(text);

      assertThat(parsed(text)).as("'%s', with -Dordinal.seed=%d", text, SEED).isEqualTo(expected);
      valid += expected == null ? 0 : 1;
    }
    assertThat(valid).isBetween(1_000, 4_000);
  }

  @Test
  void theErrorsNameWhatIsWrong() {
    String most =
        IntStream.range(0, Amounts.DIMENSIONS_MAX)
            .mapToObj(i -> i + "=1")
            .collect(Collectors.joining(" "));

    assertThat(Amounts.of(most).byName()).hasSize(64);
    assertThatThrownBy(() -> Amounts.of(most + " gpu=1")).hasMessageContainingAll("64", "'gpu'");
    assertThatThrownBy(() -> Amounts.of("cpu=0 cpu=1")).hasMessageContaining("'cpu' twice");
    assertThatThrownBy(() -> Amounts.of("cpu=-1")).hasMessageContaining("at byte 4");
  }

  private static String text(Random random) {
    StringJoiner terms = new StringJoiner(" ");
    for (int i = random.nextInt(5); i > 0; i--) {
      String number = random.nextBoolean() ? "5" : NUMBERS.get(random.nextInt(NUMBERS.size()));
      terms.add(NAMES.get(random.nextInt(NAMES.size())) + "=" + number);
    }
    StringBuilder text = new StringBuilder(terms.toString());
    int at = random.nextInt(text.length() + 1);
    switch (random.nextInt(6)) {
      case 0 -> text.insert(at, DAMAGE.charAt(random.nextInt(DAMAGE.length())));
      case 1 -> text.delete(at, at + 1);
      case 2 -> text.setLength(at);
      default -> {}
    }
    return text.toString();
  }

  private static @Nullable String parsed(String text) {
    try {
      return Amounts.of(text).toString();
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /** The canonical text; null if {@code text} is invalid. */
  private static @Nullable String byGrammar(String text) {
    SortedMap<String, BigInteger> all = new TreeMap<>();
    for (String term : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
      Matcher parts = TERM.matcher(term);
      if (!parts.matches() || all.put(parts.group(1), new BigInteger(parts.group(2))) != null) {
        return null;
      }
    }
    all.values().removeIf(BigInteger.ZERO::equals);
    return all.values().stream().anyMatch(number -> number.bitLength() >= Long.SIZE)
        ? null
        : all.entrySet().stream()
            .map(each -> each.getKey() + "=" + each.getValue())
            .collect(Collectors.joining(" "));
  }
}
