package dev.ordinal.compatibility.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of docs/reference. Parts of it are generated; the rest is written by hand. */
record ReferencePage(String name) {
  private static final Path PAGES = Path.of("..", "..", "docs", "reference");
  private static final String REGENERATE = "ordinal.regenerate";

  String text() throws IOException {
    return Files.readString(PAGES.resolve(name));
  }

  /** Fails unless the page is {@code wanted}. With {@code -Dordinal.regenerate} it writes it. */
  void expect(String wanted) throws IOException {
    Path file = PAGES.resolve(name);
    if (System.getProperty(REGENERATE) != null) {
      Files.writeString(file, wanted);
    }
    assertThat(file)
        .as("%s is stale; run this test with -D%s", name, REGENERATE)
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(wanted);
  }

  /** The same for the text between the two comments that name {@code part}. */
  void expect(String part, String wanted) throws IOException {
    String present = text();
    String start = "<!-- generated: %s -->\n".formatted(part);
    String end = "<!-- end of %s -->\n".formatted(part);
    // AssertJ's search of a subsequence takes quadratic time: 25 s for the page of the commands.
    assertThat(present.indexOf(start))
        .as("%s of %s", start, name)
        .isBetween(0, present.indexOf(end));
    expect(
        present.substring(0, present.indexOf(start) + start.length())
            + "\n"
            + wanted
            + present.substring(present.indexOf(end)));
  }
}
