package dev.ordinal.chaos.ageing;

import com.google.common.math.Quantiles;
import java.util.List;

/**
 * One figure through a life. It has levelled off if it is not much higher in the last quarter than
 * in the second. The first quarter does not count: the store fills its retention then.
 */
record Curve(Gauge gauge, List<Point> points) {
  /** Steady growth from zero gives a factor of 2.3. */
  private static final double FACTOR_MAX = 1.25;

  private static final String BARS = "▁▂▃▄▅▆▇█";

  /** The value at the end of {@code period}, which counts from 1. */
  record Point(int period, double value) {}

  Curve {
    points = List.copyOf(points);
  }

  double early() {
    return median(2);
  }

  double late() {
    return median(4);
  }

  /** The highest value of {@link #late} that counts as level. */
  double allowed() {
    return early() * FACTOR_MAX + gauge.noise;
  }

  boolean levelsOff() {
    return late() <= allowed();
  }

  private double median(int quarter) {
    int periods = Life.PERIODS / 4;
    return Quantiles.median()
        .compute(
            points.stream()
                .filter(point -> (point.period - 1) / periods == quarter - 1)
                .map(Point::value)
                .toList());
  }

  /** One bar for each period, from zero to the highest value; a space where none was measured. */
  String bars() {
    double highest = points.stream().mapToDouble(Point::value).max().orElse(0);
    StringBuilder bars = new StringBuilder(" ".repeat(Life.PERIODS));
    for (Point point : points) {
      int height = highest == 0 ? 0 : (int) Math.round(point.value / highest * (BARS.length() - 1));
      bars.setCharAt(point.period - 1, BARS.charAt(height));
    }
    return bars.toString();
  }
}
