package dev.ordinal.replay.measure;

import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Trace;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A quantity that changes at some moments. It is 0 before the first. */
final class StepFunction {
  private final NavigableMap<Long, Double> values = new TreeMap<>();

  /** Adds up amounts that each count for a period. */
  static final class Sum {
    private final NavigableMap<Long, Long> changes = new TreeMap<>();

    void add(Period period, long amount) {
      changes.merge(period.from(), amount, Long::sum);
      if (period.until() != Trace.NEVER) {
        changes.merge(period.until(), -amount, Long::sum);
      }
    }

    /** Adds 1 for the times in which {@code other} is positive. */
    void addWherePositive(Sum other) {
      long level = 0;
      for (Map.Entry<Long, Long> change : other.changes.entrySet()) {
        long before = Long.signum(level);
        level += change.getValue();
        changes.merge(change.getKey(), Long.signum(level) - before, Long::sum);
      }
    }

    StepFunction total() {
      StepFunction total = new StepFunction();
      long level = 0;
      for (Map.Entry<Long, Long> change : changes.entrySet()) {
        level += change.getValue();
        total.values.put(change.getKey(), (double) level);
      }
      return total;
    }
  }

  double at(long time) {
    Map.Entry<Long, Double> step = values.floorEntry(time);
    return step == null ? 0 : step.getValue();
  }

  /** This quantity in percent of another; 0 where that is 0. */
  StepFunction percentOf(StepFunction whole) {
    StepFunction percent = new StepFunction();
    Stream.concat(values.keySet().stream(), whole.values.keySet().stream())
        .forEach(time ->
            percent.values.put(time, whole.at(time) == 0 ? 0 : 100 * at(time) / whole.at(time)));
    return percent;
  }

  double peak() {
    return values.values().stream().mapToDouble(value -> value).max().orElse(0);
  }

  /** The mean over a time that is not empty. */
  double mean(long from, long until) {
    double area = 0;
    long since = from;
    for (long time : values.subMap(from, false, until, false).keySet()) {
      area += at(since) * (double) (time - since);
      since = time;
    }
    return (area + at(since) * (double) (until - since)) / (double) (until - from);
  }
}
