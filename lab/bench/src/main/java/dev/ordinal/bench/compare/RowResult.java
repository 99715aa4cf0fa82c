package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.PlacementTally.Contention;
import dev.ordinal.bench.system.BenchRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * What all windows of a workload on a system showed: medians, as {@link Window} has the figures.
 *
 * @param p50 milliseconds, as {@code p99} and {@code slowest}
 * @param contention only in the rows of schedulers
 * @param failures operations that did not take effect, by their reason
 */
record RowResult(
    BenchRow row,
    String system,
    Spread rate,
    Spread p50,
    Spread p99,
    Spread slowest,
    @Nullable Contention contention,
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
   * @param variant the values of the system's own settings
   * @param ownNodes whether each scheduler tried its own nodes first
   * @param trials how the other components were chosen; empty if there was no choice
   */
  record Load(
      int keys,
      int connections,
      int batch,
      Map<String, String> variant,
      boolean ownNodes,
      List<Trial> trials) {
    Load {
      trials = List.copyOf(trials);
    }
  }

  /** The operations a second in a short run with these settings. */
  record Trial(int connections, int batch, Map<String, String> variant, double rate) {
    static Trial of(Tuning tuning, double rate) {
      return new Trial(tuning.connections(), tuning.batch(), tuning.variant(), rate);
    }

    Tuning tuning() {
      return new Tuning(connections, batch, variant);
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
        spread(windows, window -> window.latency().max()),
        contention(windows),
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

  private static @Nullable Contention contention(List<Window> windows) {
    List<Contention> all =
        windows.stream().map(Window::contention).filter(Objects::nonNull).toList();
    return all.isEmpty()
        ? null
        : new Contention(
            median(all, Contention::refused),
            median(all, Contention::skipped),
            median(all, Contention::allocation));
  }

  /** How the tables name a row under a policy. */
  static String label(BenchRow row, boolean ownNodes) {
    return row + (ownNodes ? " own" : "");
  }

  String label() {
    return label(row, load.ownNodes);
  }

  boolean skipsTooMany() {
    return contention != null && contention.skipped() >= Contention.SKIPPED_MAX;
  }

  /** The figure by which this row compares systems. */
  double compared() {
    return switch (row.figure()) {
      case RATE -> rate.median();
      case LATENCY -> p50.median();
    };
  }

  private static <T> Spread spread(List<T> windows, ToDoubleFunction<T> figure) {
    return Spread.of(windows.stream().mapToDouble(figure).boxed().toList());
  }

  private static <T> double median(List<T> windows, ToDoubleFunction<T> figure) {
    return spread(windows, figure).median();
  }
}
