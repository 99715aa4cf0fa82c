package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.BenchRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * What all windows of a workload on a system showed: medians, as {@link Window} has the figures.
 *
 * @param p50 milliseconds, as {@code p99}
 * @param failures operations that did not take effect, by their reason
 */
record RowResult(
    BenchRow row,
    String system,
    Spread rate,
    Spread p50,
    Spread p99,
    Costs costs,
    Load load,
    Map<String, Long> failures) {
  RowResult {
    failures = new TreeMap<>(failures);
  }

  /** What an operation costs, and the memory of each replica; the leader's come first. */
  record Costs(
      double clientCpuMicros,
      double allServersCpuMicros,
      List<Double> serverCpuMicros,
      double writtenBytes,
      List<Double> residentBytes) {
    Costs {
      serverCpuMicros = List.copyOf(serverCpuMicros);
      residentBytes = List.copyOf(residentBytes);
    }
  }

  /**
   * What the windows ran with.
   *
   * @param keys in the store
   * @param trials how {@code connections} was chosen; empty if there was no choice
   */
  record Load(int keys, int connections, List<Trial> trials) {
    Load {
      trials = List.copyOf(trials);
    }
  }

  /** The operations a second in a short run with so many connections. */
  record Trial(int connections, double rate) {
    /** The connections of the fastest of {@code trials}. */
    static int best(List<Trial> trials) {
      return Collections.max(trials, Comparator.comparingDouble(Trial::rate)).connections();
    }

    @Override
    public String toString() {
      return "%d: %,.0f/s".formatted(connections, rate);
    }
  }

  static RowResult of(
      BenchRow row, String system, Load load, List<Window> measured, Map<String, Long> failures) {
    List<Window> windows = measured.isEmpty() ? List.of(Window.NOTHING) : measured;
    List<Double> cpu = new ArrayList<>();
    List<Double> resident = new ArrayList<>();
    for (int server = 0; server < windows.getFirst().serverCpuMicros().size(); server++) {
      int one = server;
      cpu.add(median(windows, window -> window.serverCpuMicros().get(one)));
      resident.add(median(windows, window -> window.residentBytes().get(one)));
    }
    return new RowResult(
        row,
        system,
        spread(windows, Window::rate),
        spread(windows, window -> window.latency().p50()),
        spread(windows, window -> window.latency().p99()),
        new Costs(
            median(windows, Window::clientCpuMicros),
            median(
                windows,
                window -> window.serverCpuMicros().stream().mapToDouble(Double::doubleValue).sum()),
            cpu,
            median(windows, Window::writtenBytes),
            resident),
        load,
        failures);
  }

  /** The figure by which this row compares systems. */
  double compared() {
    return switch (row.figure()) {
      case RATE -> rate.median();
      case LATENCY -> p50.median();
    };
  }

  private static Spread spread(List<Window> windows, ToDoubleFunction<Window> figure) {
    return Spread.of(windows.stream().mapToDouble(figure).boxed().toList());
  }

  private static double median(List<Window> windows, ToDoubleFunction<Window> figure) {
    return spread(windows, figure).median();
  }
}
