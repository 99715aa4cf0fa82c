package dev.ordinal.bench.compare;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordinal.bench.system.BenchRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The rate against the number of callers or schedulers, as line charts in SVG. Batches and single
 * tasks each have their own scale, and a panel for each policy.
 */
final class PlacementPlot {
  private static final String TITLE = "Placements a second in a cluster that is 90 % full";
  private static final int LEFT = 66;
  private static final int LINE = PlotPanel.LINE;
  private static final int COLUMNS = 2;
  private static final int TOP = 75;
  private static final int LINE_OF_PANELS = PlotPanel.HEIGHT + 5 * LINE;

  private static final Comparator<BenchRow> KINDS =
      Comparator.comparing((BenchRow row) -> !row.callsPlacer())
          .thenComparing(BenchRow::placesSingly);

  private PlacementPlot() {}

  /** Returns a line of progress. A plot without points does not replace the file. */
  static String write(List<RowResult> results, Path file) {
    if (results.stream().noneMatch(PlacementPlot::hasPoint)) {
      return "no row of schedulers has a point, so " + file + " is not written";
    }
    try {
      Files.writeString(file, of(results));
      return "the plot is in " + file;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the plot to " + file, e);
    }
  }

  /** The row {@code long-lived} has other nodes, so it fits on no line. */
  private static boolean hasPoint(RowResult result) {
    return result.row().places()
        && result.row() != BenchRow.LONG_LIVED
        && result.failures().isEmpty();
  }

  static String of(List<RowResult> all) {
    List<RowResult> results = all.stream().filter(PlacementPlot::hasPoint).toList();
    List<Boolean> policies = policies(results);
    Svg svg = new Svg();
    svg.draw("<text x='12' y='24' font-weight='bold'>%s</text>", TITLE);
    int place = 0;
    for (List<RowResult> alike : byKindOfCommit(results)) {
      PlotPanel panel = new PlotPanel(alike, svg);
      for (boolean ownNodes : policies) {
        svg.draw(
            "<g transform='translate(%d %d)'>",
            LEFT + place % COLUMNS * (PlotPanel.WIDTH + LEFT),
            TOP + PlotPanel.HEIGHT + place / COLUMNS * LINE_OF_PANELS);
        panel.draw(ownNodes);
        svg.draw("</g>");
        place++;
      }
    }
    int y = TOP + Math.ceilDiv(place, COLUMNS) * LINE_OF_PANELS - 2 * LINE;
    for (PlotSeries series : PlotSeries.in(results)) {
      svg.draw("<path d='M%d %dh24' %s stroke-width='3'/>", LEFT, y - 4, series.stroke());
      svg.draw("<text x='%d' y='%d'>%s</text>", LEFT + 32, y, series.label());
      y += LINE;
    }
    return svg.document(Math.min(place, COLUMNS) * (LEFT + PlotPanel.WIDTH) + LINE, y);
  }

  /** Callers come before schedulers, and batches before single tasks. */
  private static Collection<List<RowResult>> byKindOfCommit(List<RowResult> results) {
    return results.stream()
        .collect(groupingBy(RowResult::row, () -> new TreeMap<>(KINDS), toList()))
        .values();
  }

  /** Whether each panel has own nodes. The policy makes no difference to a single scheduler. */
  private static List<Boolean> policies(List<RowResult> results) {
    List<Boolean> policies =
        results.stream()
            .filter(each -> each.row().clients() > 1)
            .map(each -> each.load().ownNodes())
            .distinct()
            .toList();
    return policies.isEmpty() ? List.of(false) : policies;
  }
}
