package dev.ordinal.replay.report;

import dev.ordinal.replay.measure.Report;
import dev.ordinal.terminal.Extent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** A report as one HTML file, which loads nothing else. */
public final class ReportPage {
  private ReportPage() {}

  /** What the page's script reads. */
  record PageData(
      Report report,
      String summary,
      List<Comparison.Line> headlines,
      List<Comparison.Section> sections,
      List<Comparison.ClassWaits> classes,
      List<Comparison.Breakdown> breakdowns) {}

  public static String of(Report report) throws IOException {
    Comparison comparison = new Comparison(report, Extent.WHOLE);
    PageData data =
        new PageData(
            report,
            comparison.summary(),
            comparison.headlines(),
            comparison.overall(),
            comparison.classes(),
            comparison.breakdowns());
    // The data comes last and has no '<', so no name in it can become markup.
    return resource("page.html")
        .replace("{{style}}", resource("page.css"))
        .replace("{{script}}", resource("plot.js") + resource("page.js"))
        .replace("{{data}}", ReportJson.MAPPER.writeValueAsString(data).replace("<", "\\u003c"));
  }

  private static String resource(String name) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(ReportPage.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
