package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.common.Printable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrintableTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "plain text",
        "C:\\dir\\new",
        "Zürich",
        "東京　大阪",
        "नमस्ते",
        "שלום",
        "می\u200cخواهم",
        "क्\u200dष",
        "👩\u200d🚀 ❤\ufe0f 1\ufe0f\u20e3 👋🏽",
        "e\u0301"
      })
  void textThatIsSeenStaysAsItIs(String text) {
    assertThat(Printable.of(text)).isEqualTo(text);
    assertThat(Printable.line(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "'a\nb', a\\x0ab",
    "'a\tb', a\\x09b",
    "'\u001b[2J', \\x1b[2J",
    "'\u009b2J', \\xc2\\x9b2J",
    "'a\u0085b', a\\xc2\\x85b",
    "'a\u2028b', a\\xe2\\x80\\xa8b",
    "'invoice\u202efdp.exe', invoice\\xe2\\x80\\xaefdp.exe",
    "'a\u2066b', a\\xe2\\x81\\xa6b",
    "'a\u200bb', a\\xe2\\x80\\x8bb",
    "'a\u200cb', a\\xe2\\x80\\x8cb",
    "'a\u00a0b', a\\xc2\\xa0b",
    "'a\u00adb', a\\xc2\\xadb",
    "'a\u3164b', a\\xe3\\x85\\xa4b",
    "'a\ufe0fb', a\\xef\\xb8\\x8fb",
    "'\u0301a', \\xcc\\x81a",
    "'a\ud800b', a\\xed\\xa0\\x80b"
  })
  void whatWouldActIsWrittenByteByByte(String text, String shown) {
    assertThat(Printable.of(text)).isEqualTo(shown);
    assertThat(Printable.line(text)).isEqualTo(shown);
  }

  @Test
  void aCellNeverLooksLikeTwoNorLikeOneWithoutItsEdges() {
    assertThat(Printable.of("bank   RUNNING")).isEqualTo("bank \\x20\\x20RUNNING");
    assertThat(Printable.of(" a ")).isEqualTo("\\x20a\\x20");
  }

  @Test
  void bytesThatAreNotTextAreShownAmongThoseThatAre() {
    byte[] bytes = {'Z', (byte) 0xc3, (byte) 0xbc, (byte) 0xff, 'r', (byte) 0xe2, (byte) 0x80};
    assertThat(Key.of(bytes)).hasToString("Zü\\xffr\\xe2\\x80");
  }

  @Test
  void whatWasQuotedExactlyIsNotChangedInAMessage() {
    String quoted = Printable.of("a\\x0a\nb  c");
    assertThat(Printable.line("no key " + quoted + " here")).contains(quoted);
  }

  /** Of few characters, so that nearly equal texts meet. */
  @Test
  void twoTextsNeverLookTheSame() {
    List<String> parts = List.of("\\", "x", "0", "a", "\n", " ", "5", "c", "\u00e9", "\u200b");
    Random random = new Random(16);
    Map<String, String> seen = new HashMap<>();
    for (int i = 0; i < 200_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int length = random.nextInt(7); length > 0; length--) {
        text.append(parts.get(random.nextInt(parts.size())));
      }
      String other = seen.putIfAbsent(Printable.of(text.toString()), text.toString());
      assertThat(other == null || other.contentEquals(text)).as("%s and %s", other, text).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ä", "語", "👩\u200d🚀", "👋🏽", "e\u0301"})
  void aLongValueIsCutBetweenLetters(String letter) {
    for (int before = 0; before < 16; before++) {
      String shown = Value.of("x".repeat(before) + letter.repeat(60)).toString();
      String letters = shown.substring(before, shown.indexOf('…'));
      assertThat(letters).isEqualTo(letter.repeat(letters.length() / letter.length()));
      assertThat(letters).isNotEmpty();
    }
  }

  @Test
  void aValueOfTheLengthThatIsShownIsNotCut() {
    assertThat(Value.of("ä".repeat(32))).hasToString("ä".repeat(32));
    assertThat(Value.of("ä".repeat(33))).hasToString("ä".repeat(32) + "… (66 bytes)");
  }
}
