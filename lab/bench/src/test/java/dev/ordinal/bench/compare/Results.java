package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.BenchRow;
import java.util.List;
import java.util.Map;

/** Results to compare, of one window each. */
final class Results {
  static final RowResult.Load LOAD =
      new RowResult.Load(10_000, 6, 1, Map.of(), false, List.of(trial(1, 7), trial(6, 21)));

  private Results() {}

  private static RowResult.Trial trial(int connections, double rate) {
    return new RowResult.Trial(connections, 1, Map.of(), rate);
  }

  static RowResult onOwnNodes(BenchRow row, String system, double rate) {
    var load = new RowResult.Load(10_000, row.clients(), 8, Map.of(), true, List.of());
    return RowResult.of(row, system, load, List.of(window(rate, 1)), Map.of());
  }

  static RowResult result(BenchRow row, String system, double rate, double p50) {
    return result(row, system, rate, p50, Map.of());
  }

  static RowResult result(
      BenchRow row, String system, double rate, double p50, Map<String, Long> failures) {
    return RowResult.of(row, system, LOAD, List.of(window(rate, p50)), failures);
  }

  static Window window(double rate, double p50) {
    return new Window(
        rate,
        new Window.Latency(p50, 10 * p50, 20 * p50),
        8,
        List.of(40.0, 25.0, 30.0),
        1_500,
        List.of(100L << 20, 90L << 20, 110L << 20),
        null);
  }
}
