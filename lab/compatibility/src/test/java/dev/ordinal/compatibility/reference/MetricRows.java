package dev.ordinal.compatibility.reference;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in type, labels and meaning of each metric from what a replica serves. */
final class MetricRows {
  private static final Pattern SERVED =
      Pattern.compile(
          "^# HELP (\\w+) (.*)\n# TYPE \\w+ (\\w+)\n((?:[^#].*\n)*+)", Pattern.MULTILINE);
  private static final Pattern LABEL = Pattern.compile("[{,]([a-z_]+)=\"");
  private static final Pattern ROW =
      Pattern.compile("^\\| `(\\w+)` (?:\\|[^|]*){3}\\|", Pattern.MULTILINE);

  /** Belongs to the format of histograms, not to a metric. */
  private static final String BUCKET = "le";

  private MetricRows() {}

  /** Fails unless {@code page} has exactly one row for each metric of {@code scrape}. */
  static String fill(String page, String scrape) {
    Map<String, String> rows = new TreeMap<>();
    SERVED.matcher(scrape).results().forEach(metric -> rows.put(metric.group(1), row(metric)));
    assertThat(ROW.matcher(page).results().map(row -> row.group(1)))
        .as("each metric needs a row in its section of the page")
        .containsExactlyInAnyOrderElementsOf(rows.keySet());
    return ROW.matcher(page)
        .replaceAll(
            row -> Matcher.quoteReplacement(Objects.requireNonNull(rows.get(row.group(1)))));
  }

  private static String row(MatchResult metric) {
    String labels =
        LABEL
            .matcher(metric.group(4))
            .results()
            .map(label -> label.group(1))
            .filter(label -> !label.equals(BUCKET))
            .distinct()
            .sorted()
            .collect(joining(", "));
    return "| `%s` | %s | %s | %s |"
        .formatted(metric.group(1), metric.group(3), labels, meaning(metric));
  }

  /** The help of the JVM's metrics is Micrometer's, which documents them. */
  private static String meaning(MatchResult metric) {
    return metric.group(1).startsWith("ordinal_") ? Markdown.text(metric.group(2)) : "";
  }
}
