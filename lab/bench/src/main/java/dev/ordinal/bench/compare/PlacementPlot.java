package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.OrdinalSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The rate against the number of schedulers, as a line chart in SVG with a panel for each policy.
 */
final class PlacementPlot {
  private static final String TITLE = "Placements a second in a cluster that is 90 % full";
  private static final int LEFT = 62;
  private static final int PANEL_WIDTH = 320;
  private static final int PANEL_HEIGHT = 240;
  private static final int LINE = 20;
  private static final int BASELINE = PANEL_HEIGHT + 75;
  private static final int GRID_STEPS_MAX = 6;
  private static final Map<String, String> PEER_COLOURS =
      Map.of("etcd", "#d9480f", "etcd-plain", "#f2b179", "zookeeper", "#2f9e44");

  private final List<RowResult> results;
  private final List<Integer> counts;
  private final StringBuilder body = new StringBuilder();

  /** The rate between two lines of the grid, and at its highest line. */
  private final long step;

  private final long top;

  private PlacementPlot(List<RowResult> results) {
    this.results = results;
    this.counts = results.stream().map(each -> each.row().clients()).distinct().sorted().toList();
    double highest = results.stream().mapToDouble(each -> each.rate().max()).reduce(1, Math::max);
    this.step =
        LongStream.iterate(1, power -> 10 * power)
            .flatMap(power -> LongStream.of(power, 2 * power, 5 * power))
            .filter(round -> round * GRID_STEPS_MAX >= highest)
            .findFirst()
            .orElseThrow();
    this.top = step * (long) Math.ceil(highest / step);
  }

  /** Returns a line of progress. A plot without points does not replace the file. */
  static String write(List<RowResult> results, Path file) {
    if (results.stream().noneMatch(PlacementPlot::hasPoint)) {
      return "all rows of schedulers have failed, so " + file + " is not written";
    }
    try {
      Files.writeString(file, of(results));
      return "the plot is in " + file;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the plot to " + file, e);
    }
  }

  private static boolean hasPoint(RowResult result) {
    return result.row().places() && result.failures().isEmpty();
  }

  static String of(List<RowResult> all) {
    List<RowResult> results = all.stream().filter(PlacementPlot::hasPoint).toList();
    PlacementPlot plot = new PlacementPlot(results);
    List<Boolean> policies = policies(results);
    plot.draw("<text x='12' y='24' font-weight='bold'>%s</text>", TITLE);
    for (int panel = 0; panel < policies.size(); panel++) {
      plot.draw("<g transform='translate(%d %d)'>", LEFT + panel * (PANEL_WIDTH + LEFT), BASELINE);
      plot.panel(policies.get(panel));
      plot.draw("</g>");
    }
    int bottom = plot.legend();
    return String.format(
        Locale.ROOT,
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d"
             font-family="sans-serif" font-size="13">
        <rect width="100%%" height="100%%" fill="white"/>
        %s</svg>
        """,
        policies.size() * (LEFT + PANEL_WIDTH) + LINE,
        bottom,
        plot.body);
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

  private void panel(boolean ownNodes) {
    draw(
        "<text x='%d' y='%d' text-anchor='middle'>Each scheduler %s</text>",
        PANEL_WIDTH / 2,
        -PANEL_HEIGHT - LINE,
        ownNodes ? "tries its own nodes first" : "places on any node");
    axes();
    for (Series series : series()) {
      line(
          series,
          results.stream()
              .filter(each -> Series.of(each).equals(series))
              .filter(each -> each.row().clients() == 1 || each.load().ownNodes() == ownNodes)
              .sorted(Comparator.comparingInt(each -> each.row().clients()))
              .toList());
    }
  }

  private void axes() {
    for (long rate = 0; rate <= top; rate += step) {
      double y = y((double) rate);
      draw("<path d='M0 %.1fh%d' stroke='#dee2e6'/>", y, PANEL_WIDTH);
      draw("<text x='-6' y='%.1f' dy='4' text-anchor='end'>%,d</text>", y, rate);
    }
    for (int count : counts) {
      draw("<text x='%.1f' y='%d' text-anchor='middle'>%d</text>", x(count), LINE, count);
    }
    draw("<text x='%d' y='%d' text-anchor='middle'>schedulers</text>", PANEL_WIDTH / 2, 2 * LINE);
  }

  /** A point is the median, and its vertical line spans all windows. */
  private void line(Series series, List<RowResult> points) {
    String corners =
        points.stream()
            .map(each ->
                String.format(
                    Locale.ROOT, "%.1f,%.1f", x(each.row().clients()), y(each.rate().median())))
            .collect(Collectors.joining(" "));
    draw("<g stroke='%1$s' fill='%1$s' stroke-width='2'>", series.colour);
    draw("<polyline points='%s' fill='none'/>", corners);
    for (RowResult point : points) {
      double x = x(point.row().clients());
      Spread rate = point.rate();
      draw("<path d='M%.1f %.1fV%.1f' stroke-width='1'/>", x, y(rate.min()), y(rate.max()));
      draw(
          "<circle cx='%.1f' cy='%.1f' r='3'><title>%,.0f</title></circle>",
          x, y(rate.median()), rate.median());
    }
    draw("</g>");
  }

  /** Returns the lower edge of the plot. */
  private int legend() {
    int y = BASELINE + 3 * LINE;
    for (Series series : series()) {
      draw("<path d='M%d %dh24' stroke='%s' stroke-width='3'/>", LEFT, y - 4, series.colour);
      draw("<text x='%d' y='%d'>%s</text>", LEFT + 32, y, series.label);
      y += LINE;
    }
    return y;
  }

  private List<Series> series() {
    return results.stream()
        .sorted(Comparator.comparing(each -> !each.system().equals(OrdinalSystem.NAME)))
        .map(Series::of)
        .distinct()
        .toList();
  }

  /** The scale of the schedulers is logarithmic. */
  private double x(int schedulers) {
    double span = Math.log((double) counts.getLast() / counts.getFirst());
    double share = span == 0 ? 0.5 : Math.log((double) schedulers / counts.getFirst()) / span;
    return LINE + share * (PANEL_WIDTH - 2 * LINE);
  }

  private double y(double rate) {
    return 0 - rate * PANEL_HEIGHT / top;
  }

  @SuppressWarnings("AnnotateFormatMethod") // This module lacks that annotation.
  private void draw(String element, Object... values) {
    body.append(String.format(Locale.ROOT, element, values)).append('\n');
  }

  private record Series(String label, String colour) {
    static Series of(RowResult result) {
      String system = result.system();
      boolean isTrained = system.equals(OrdinalSystem.NAME);
      if (!isTrained && !system.equals(OrdinalSystem.NAME_UNTRAINED)) {
        return new Series(system, PEER_COLOURS.getOrDefault(system, "#868e96"));
      }
      if (result.row().placesByPools()) {
        return new Series(system + ", pools", isTrained ? "#14508f" : "#5f3dc4");
      }
      return result.row().placesByReadSets()
          ? new Series(system + ", plain read sets", isTrained ? "#91bff0" : "#d0bfff")
          : new Series(system + ", counters", isTrained ? "#2b7bd6" : "#9775fa");
    }
  }
}
