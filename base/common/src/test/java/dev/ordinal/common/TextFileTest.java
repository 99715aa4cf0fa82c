package dev.ordinal.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  private static final String TEXT = "Z\u00fcrich: \ud83d\ude80\n2\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkNamesTheEncoding(String name) throws IOException {
    Charset charset = Charset.forName(name);
    assertThat(TextFile.decode("a", ("\uFEFF" + TEXT).getBytes(charset))).isEqualTo(TEXT);
    assertThat(TextFile.decode("a", "\uFEFF".getBytes(charset))).isEmpty();
  }

  @Test
  void bytesThatAreNoTextAreRefusedWithTheirLine() {
    byte[] latin = ("ok\n" + "Z\u00fcrich").getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> TextFile.decode("a.json", latin))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("a.json line 2: this is not text in UTF-8")
        .hasMessageEndingWith("save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "X-UTF-32LE-BOM"})
  void wideCharactersThatPassForUtf8AreRefused(Charset charset) {
    assertThatThrownBy(() -> TextFile.decode("a", "plain".getBytes(charset)))
        .hasMessageStartingWith("a line 1: this is not text");
  }

  @Test
  void aFileThatEndsWithinACharacterIsRefused() {
    assertThatThrownBy(() -> TextFile.decode("a", new byte[] {'a', '\n', (byte) 0xc3}))
        .hasMessageStartingWith("a line 2: this is not text");
  }

  @Test
  void withoutAMarkEveryCharacterIsReadAsUtf8() throws IOException {
    String text = TEXT + "\uFFFD";
    assertThat(TextFile.decode("a", text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
  }

  @Test
  void shortFilesAreText() throws IOException {
    assertThat(TextFile.decode("a", new byte[0])).isEmpty();
    assertThat(TextFile.decode("a", new byte[] {'7'})).isEqualTo("7");
  }
}
