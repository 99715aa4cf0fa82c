package dev.ordinal.bench.compare;

import java.util.Collection;
import java.util.List;

/** The median of what several windows showed, and how far they were apart. */
record Spread(double median, double min, double max) {
  static Spread of(Collection<Double> values) {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("no value, no median");
    }
    List<Double> sorted = values.stream().sorted().toList();
    int middle = sorted.size() / 2;
    double median =
        sorted.size() % 2 == 1
            ? sorted.get(middle)
            : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    return new Spread(median, sorted.getFirst(), sorted.getLast());
  }

  /** Half the distance between the extremes, in percent of the median. */
  int percent() {
    return median == 0 ? 0 : (int) Math.round(50 * (max - min) / median);
  }
}
