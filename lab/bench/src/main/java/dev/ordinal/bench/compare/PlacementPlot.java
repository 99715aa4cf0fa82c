package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.OrdinalSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The rates of the rows of schedulers, as a bar chart in SVG. */
final class PlacementPlot {
  private static final int WIDTH = 760;
  private static final int BARS_LEFT = 330;
  private static final int BAR_MAX = 350;
  private static final int LINE = 22;

  private PlacementPlot() {}

  /** Returns a line of progress. A plot without bars does not replace the file. */
  static String write(List<RowResult> results, Path file) {
    if (results.stream().noneMatch(PlacementPlot::hasBar)) {
      return "all rows of schedulers have failed, so " + file + " is not written";
    }
    try {
      Files.writeString(file, of(results));
      return "the plot is in " + file;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the plot to " + file, e);
    }
  }

  private static boolean hasBar(RowResult result) {
    return result.row().places() && result.failures().isEmpty();
  }

  static String of(List<RowResult> all) {
    List<RowResult> results =
        all.stream()
            .filter(PlacementPlot::hasBar)
            .sorted(
                Comparator.comparingInt((RowResult each) -> each.row().clients())
                    .thenComparing(each -> !each.system().equals(OrdinalSystem.NAME)))
            .toList();
    double scale =
        BAR_MAX / results.stream().mapToDouble(each -> each.rate().max()).reduce(1, Math::max);
    StringBuilder body =
        new StringBuilder(heading(LINE, "Placements a second in a cluster that is 90 % full"));
    int y = 2 * LINE;
    int schedulers = 0;
    for (RowResult result : results) {
      if (result.row().clients() != schedulers) {
        schedulers = result.row().clients();
        y += LINE / 2;
        body.append(heading(y, schedulers + (schedulers == 1 ? " scheduler" : " schedulers")));
      }
      body.append(bar(result, y, scale));
      y += LINE;
    }
    return String.format(
        Locale.ROOT,
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d"
             font-family="sans-serif" font-size="13">
        <rect width="100%%" height="100%%" fill="white"/>
        %s</svg>
        """,
        WIDTH,
        y,
        body);
  }

  private static String heading(int y, String text) {
    return String.format(
        Locale.ROOT, "<text x=\"12\" y=\"%d\" font-weight=\"bold\">%s</text>%n", y, text);
  }

  /** The bar is the median, and its line spans all windows. */
  private static String bar(RowResult result, int y, double scale) {
    Series series = Series.of(result);
    Spread rate = result.rate();
    return String.format(
        Locale.ROOT,
        """
        <g transform="translate(%d %d)">
          <text x="-8" text-anchor="end">%s</text>
          <rect y="-13" width="%.1f" height="17" fill="%s"/>
          <path d="M%.1f -4.5H%.1f" stroke="black"/>
          <text x="%.1f" dx="6">%,.0f</text>
        </g>
        """,
        BARS_LEFT,
        y,
        series.label,
        scale * rate.median(),
        series.colour,
        scale * rate.min(),
        scale * rate.max(),
        scale * rate.max(),
        rate.median());
  }

  private record Series(String label, String colour) {
    static Series of(RowResult result) {
      if (!result.system().equals(OrdinalSystem.NAME)) {
        return new Series(result.system(), "#adb5bd");
      }
      if (result.row().placesByPools()) {
        return new Series("ordinal, pools", "#14508f");
      }
      return result.row().placesByReadSets()
          ? new Series("ordinal, plain read sets", "#91bff0")
          : new Series("ordinal, counters", "#2b7bd6");
    }
  }
}
