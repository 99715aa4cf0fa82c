package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.testing.DirectApi;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the processor time that the manager's own code takes for RunTask of 10, without HTTP and
 * store, while the cluster grows tenfold, to {@code -Dordinal.instances} with 10 running tasks
 * each.
 */
@Tag("benchmarks")
@Tag("long")
class LaunchCostIT {
  private static final int INSTANCES = Integer.getInteger("ordinal.instances", 200);
  private static final int CALLS = Integer.getInteger("ordinal.calls", 10);
  private static final String RANDOM = "'taskDefinition': 'app', 'count': 10";
  private static final String PACKED =
      RANDOM
          + ", 'placementStrategy':"
          + " [{'type': 'spread', 'field': 'attribute:ecs.availability-zone'},"
          + " {'type': 'binpack', 'field': 'memory'}]";

  private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  @Test
  void aCallCostsAboutTheSameInALargeCluster(@TempDir Path folder) {
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        DirectApi api = new DirectApi(store.addresses())) {
      api.call("CreateCluster", "{}");
      api.call("CreateCluster", "{'clusterName': 'large'}");
      api.define("app", 10);
      fill(api, "default", INSTANCES / 10);
      measure(api, "default");
      fill(api, "large", INSTANCES);
      measure(api, "large");
      measure(api, "default");
      assertThat(api.store().current().count("large", ClusterCounter.PENDING)).isZero();
      System.gc();
      long used = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
      System.out.printf("heap of manager and replica: %d MiB%n", used >> 20);
    }
  }

  private static void fill(DirectApi api, String cluster, int instances) {
    atOnce(instances, 64, number -> api.addInstance(cluster, "zone-" + number % 3, 1_000));
    atOnce(instances, 16, _ -> report(api, cluster, api.run(cluster, RANDOM)));
  }

  private static void report(DirectApi api, String cluster, List<String> tasks) {
    atOnce(tasks.size(), tasks.size(), task -> api.report(cluster, tasks.get(task), "RUNNING"));
  }

  private static void atOnce(int times, int callers, IntConsumer work) {
    try (ExecutorService all =
        Executors.newFixedThreadPool(callers, Thread.ofVirtual().factory())) {
      IntStream.range(0, times)
          .mapToObj(number -> CompletableFuture.runAsync(() -> work.accept(number), all))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private void measure(DirectApi api, String cluster) {
    long mirror =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith("ordinal-mirror"))
            .findFirst()
            .orElseThrow()
            .threadId();
    for (String fields : List.of(RANDOM, PACKED)) {
      long[] nanos = new long[CALLS];
      long mirrorBefore = threads.getThreadCpuTime(mirror);
      long bytesBefore = threads.getCurrentThreadAllocatedBytes();
      for (int call = 0; call < CALLS; call++) {
        long before = threads.getCurrentThreadCpuTime();
        List<String> tasks = api.run(cluster, fields);
        nanos[call] = threads.getCurrentThreadCpuTime() - before;
        report(api, cluster, tasks);
      }
      Arrays.sort(nanos);
      System.out.printf(
          "%5d instances, %-16s median %4d µs and %3d KiB a call; mirror and indexes %4d µs%n",
          api.store().latest().count(cluster, ClusterCounter.INSTANCES),
          fields.equals(RANDOM) ? "random:" : "spread, binpack:",
          nanos[CALLS / 2] / 1_000,
          (threads.getCurrentThreadAllocatedBytes() - bytesBefore) / CALLS / 1_024,
          (threads.getThreadCpuTime(mirror) - mirrorBefore) / CALLS / 1_000);
    }
  }
}
