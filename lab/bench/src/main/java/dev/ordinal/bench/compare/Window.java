package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.RowLoad;
import dev.ordinal.bench.placement.PlacementTally.Contention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The figures of one measured stretch of a workload on a system.
 *
 * @param rate operations a second
 * @param clientCpuMicros for each operation, as all the next
 * @param serverCpuMicros the leader's first, then the others from the busiest down
 * @param writtenBytes by the device of the temporary folder, which has the data of all replicas
 * @param residentBytes of each replica at the end, the leader's first
 */
record Window(
    double rate,
    Latency latency,
    double clientCpuMicros,
    List<Double> serverCpuMicros,
    double writtenBytes,
    List<Long> residentBytes,
    @Nullable Contention contention) {
  Window {
    serverCpuMicros = List.copyOf(serverCpuMicros);
    residentBytes = List.copyOf(residentBytes);
  }

  /** Of a workload that could not be done at all. */
  static final Window NOTHING =
      new Window(0, new Latency(0, 0, 0), 0, List.of(), 0, List.of(), null);

  /** Milliseconds. */
  record Latency(double p50, double p99, double max) {}

  /** What client and servers had used at one moment. A server includes its children. */
  record Usage(long nanoTime, long clientCpuMicros, List<Long> serverCpuMicros, long writtenBytes) {
    static Usage now(List<Long> servers) {
      return new Usage(
          System.nanoTime(),
          ProcessUsage.of(ProcessHandle.current().pid()).cpuMicros(),
          servers.stream().map(ProcessTree::cpuMicros).toList(),
          DeviceWrites.of(Path.of(System.getProperty("java.io.tmpdir"))));
    }
  }

  /** Lets {@code load} run for {@code seconds}. {@code servers} has the leader's process first. */
  static Window measure(List<Long> servers, RowLoad load, int seconds) throws InterruptedException {
    load.take();
    Usage before = Usage.now(servers);
    load.runFor(Duration.ofSeconds(seconds));
    RowLoad.Interval done = load.take();
    Usage after = Usage.now(servers);
    return between(before, after, done, servers.stream().map(ProcessTree::residentBytes).toList());
  }

  private static Window between(
      Usage before, Usage after, RowLoad.Interval done, List<Long> residentBytes) {
    // A window without any operation shows what was used in all.
    double operations = Math.max(1, done.operations());
    List<Double> cpu = new ArrayList<>();
    long written = after.writtenBytes - before.writtenBytes;
    for (int i = 0; i < after.serverCpuMicros.size(); i++) {
      cpu.add((after.serverCpuMicros.get(i) - before.serverCpuMicros.get(i)) / operations);
    }
    cpu.subList(1, cpu.size()).sort(Comparator.reverseOrder());
    return new Window(
        done.operations() * 1e9 / (after.nanoTime - before.nanoTime),
        new Latency(
            done.latencies().getValueAtPercentile(50) / 1e6,
            done.latencies().getValueAtPercentile(99) / 1e6,
            done.latencies().getMaxValue() / 1e6),
        (after.clientCpuMicros - before.clientCpuMicros) / operations,
        cpu,
        written / operations,
        residentBytes,
        done.contention());
  }

  @Override
  public String toString() {
    return "%,.0f/s, p50 %s ms, p99 %s ms, slowest %s ms"
        .formatted(
            rate,
            ComparisonTable.figure(latency.p50),
            ComparisonTable.figure(latency.p99),
            ComparisonTable.figure(latency.max));
  }
}
