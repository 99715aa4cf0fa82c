package dev.ordinal.compatibility.reference;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;

/** Writes Markdown in which text from the code stays text. */
final class Markdown {
  private Markdown() {}

  /** {@code text} on one line. What it has in backticks stays code; the rest has no markup. */
  static String text(String text) {
    String[] parts = text.strip().replaceAll("\\s+", " ").split("`", -1);
    for (int i = 0; i < parts.length; i += 2) {
      parts[i] = parts[i].replaceAll("[\\\\*<\\[]", "\\\\$0");
    }
    return String.join("`", parts);
  }

  static String code(Object text) {
    return "`" + text + "`";
  }

  /** A table and an empty line; nothing if there are no rows. Cells are Markdown. */
  static String table(List<String> header, Stream<List<String>> rows) {
    String body = rows.map(Markdown::row).collect(joining());
    return body.isEmpty() ? "" : row(header) + "|---".repeat(header.size()) + "|\n" + body + "\n";
  }

  private static String row(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.replace("|", "\\|"))
        .collect(joining(" | ", "| ", " |\n"));
  }
}
