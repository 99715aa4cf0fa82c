package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.BenchRow;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Draws results of one kind of commit. The panels of both policies have the same axes. */
final class PlotPanel {
  static final int WIDTH = 320;
  static final int HEIGHT = 240;

  /** The height of a line of text. */
  static final int LINE = 20;

  private static final int GRID_STEPS_MAX = 6;

  private final List<RowResult> results;
  private final List<Integer> counts;
  private final Svg svg;

  /** The rate between two lines of the grid, and at its highest line. */
  private final long step;

  private final long top;

  PlotPanel(List<RowResult> results, Svg svg) {
    this.results = results;
    this.svg = svg;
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

  /** The origin is the lower left corner. */
  void draw(boolean ownNodes) {
    svg.draw(
        "<text x='%d' y='%d' text-anchor='middle'>%s</text>",
        WIDTH / 2, -HEIGHT - LINE, title(ownNodes));
    axes();
    for (PlotSeries series : PlotSeries.in(results)) {
      line(
          series,
          results.stream()
              .filter(each -> PlotSeries.of(each).equals(series))
              .filter(each -> each.row().clients() == 1 || each.load().ownNodes() == ownNodes)
              .sorted(Comparator.comparingInt(each -> each.row().clients()))
              .toList());
    }
  }

  private String title(boolean ownNodes) {
    BenchRow row = results.getFirst().row();
    if (row.callsPlacer()) {
      return row.placesSingly() ? "One task a call" : "Batches of calls";
    }
    return (row.placesSingly() ? "One task in a commit" : "Batches")
        + (ownNodes ? ", own nodes first" : ", on any node");
  }

  private void axes() {
    for (long rate = 0; rate <= top; rate += step) {
      double y = y((double) rate);
      svg.draw("<path d='M0 %.1fh%d' stroke='#dee2e6'/>", y, WIDTH);
      svg.draw("<text x='-6' y='%.1f' dy='4' text-anchor='end'>%,d</text>", y, rate);
    }
    for (int count : counts) {
      svg.draw("<text x='%.1f' y='%d' text-anchor='middle'>%d</text>", x(count), LINE, count);
    }
    svg.draw(
        "<text x='%d' y='%d' text-anchor='middle'>%s</text>",
        WIDTH / 2,
        2 * LINE,
        results.getFirst().row().callsPlacer() ? "callers in one process" : "competing schedulers");
  }

  /** A point is the median, and its vertical line spans all windows. */
  private void line(PlotSeries series, List<RowResult> points) {
    String corners =
        points.stream()
            .map(each ->
                String.format(
                    Locale.ROOT, "%.1f,%.1f", x(each.row().clients()), y(each.rate().median())))
            .collect(Collectors.joining(" "));
    svg.draw("<g stroke='%1$s' fill='%1$s' stroke-width='2'>", series.colour());
    svg.draw("<polyline points='%s' fill='none' %s/>", corners, series.stroke());
    for (RowResult point : points) {
      double x = x(point.row().clients());
      Spread rate = point.rate();
      svg.draw("<path d='M%.1f %.1fV%.1f' stroke-width='1'/>", x, y(rate.min()), y(rate.max()));
      svg.draw(
          "<circle cx='%.1f' cy='%.1f' r='3'><title>%,.0f</title></circle>",
          x, y(rate.median()), rate.median());
    }
    svg.draw("</g>");
  }

  /** The scale of the schedulers is logarithmic. */
  private double x(int schedulers) {
    double span = Math.log((double) counts.getLast() / counts.getFirst());
    double share = span == 0 ? 0.5 : Math.log((double) schedulers / counts.getFirst()) / span;
    return LINE + share * (WIDTH - 2 * LINE);
  }

  private double y(double rate) {
    return 0 - rate * HEIGHT / top;
  }
}
