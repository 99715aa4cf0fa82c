package dev.ordinal.compatibility.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The part of a reference page between two comments that name it. The rest is written by hand. */
final class GeneratedPart {
  private static final Path PAGES = Path.of("..", "..", "docs", "reference");
  private static final String REGENERATE = "ordinal.regenerate";

  private GeneratedPart() {}

  /** Fails unless the part is {@code text}. With {@code -Dordinal.regenerate} it writes it. */
  static void expect(String page, String part, String text) throws IOException {
    Path file = PAGES.resolve(page);
    String present = Files.readString(file);
    String start = "<!-- generated: %s -->\n".formatted(part);
    String end = "<!-- end of %s -->\n".formatted(part);
    assertThat(present).as(page).containsSubsequence(start, end);
    String wanted =
        present.substring(0, present.indexOf(start) + start.length())
            + "\n"
            + text
            + present.substring(present.indexOf(end));
    if (System.getProperty(REGENERATE) != null) {
      Files.writeString(file, wanted);
    }
    assertThat(file)
        .as("%s is stale; run this test with -D%s", page, REGENERATE)
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(wanted);
  }
}
