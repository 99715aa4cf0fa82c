package dev.ordinal.bench;

import com.sun.management.OperatingSystemMXBean;
import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.OrdinalDriver;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.ReplicaStatus;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Warm-up, measurement, and one line a second about both. */
record BenchRun(BenchOptions options, OrdinalClient client, PrintStream progress) {
  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  /** Where everybody stands at one moment. */
  private Sample sample() {
    List<ReplicaStatus> replicas = client.addresses().stream().map(client.admin()::status).toList();
    return new Sample(
        System.nanoTime(),
        TimeUnit.NANOSECONDS.toMicros(SYSTEM.getProcessCpuTime()),
        client.figures(),
        replicas);
  }

  BenchReport measure() throws InterruptedException {
    RandomRows rows = options.rows();
    Driver driver = new OrdinalDriver(client);
    Lanes lanes =
        Lanes.start(
            Collections.nCopies(options.inFlight(), () -> driver.put(rows.key(), rows.value())));
    run(lanes, "warm-up", options.warmUpSeconds());
    lanes.take();
    Sample before = sample();
    Histogram latencies = run(lanes, "measuring", options.seconds());
    latencies.add(lanes.take().latencies());
    Sample after = sample();
    lanes.stop();
    BenchReport.Load load =
        new BenchReport.Load(options.unary() ? "unary" : "streamed", options.inFlight());
    return BenchReport.of(load, before, after, latencies, lanes.failures());
  }

  /** Waits, or less if every lane has ended; returns the latencies of that time. */
  private Histogram run(Lanes lanes, String phase, int seconds) throws InterruptedException {
    Histogram all = new Histogram(3);
    for (int second = 1; second <= seconds && lanes.alive() > 0; second++) {
      TimeUnit.SECONDS.sleep(1);
      Histogram last = lanes.take().latencies();
      all.add(last);
      progress.printf(
          "%s %d/%d s: %,d commits/s, p99 %.2f ms%n",
          phase, second, seconds, last.getTotalCount(), last.getValueAtPercentile(99) / 1e6);
    }
    return all;
  }
}
