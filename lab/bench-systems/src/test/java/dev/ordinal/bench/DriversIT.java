package dev.ordinal.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.bench.etcd.EtcdSystem;
import dev.ordinal.bench.load.CompetingPlacements;
import dev.ordinal.bench.load.RowLoad;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.Driver.Known;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.ProgramMissing;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Each driver does what the workloads ask for, on the real system. */
class DriversIT {
  private static final Key ONE = Key.of("bench/1");
  private static final Key TWO = Key.of("bench/2");
  private static final Key THREE = Key.of("bench/3");

  @Test
  void etcdDoesWhatIsAskedFor() throws InterruptedException {
    try {
      check(new EtcdSystem());
    } catch (ProgramMissing missing) {
      boolean required = "required".equals(System.getenv("ORDINAL_ETCD"));
      assertThat(required).as("etcd is required, but %s", missing.getMessage()).isFalse();
      System.out.println("SKIPPED the driver of etcd: " + missing.getMessage());
      Assumptions.abort("no etcd");
    }
  }

  private static void check(TestedSystem system) throws InterruptedException {
    try (PeerDelay delay = new PeerDelay(Duration.ofMillis(2));
        RunningSystem running = system.start(new SystemSetup(3, Map.of(), null, delay, Map.of()));
        Driver driver = running.connect(BenchRow.TXN);
        Driver other = running.connect(BenchRow.SUBSCRIBERS)) {
      assertThat(running.pids())
          .hasSize(3)
          .allMatch(pid -> ProcessHandle.of(pid).orElseThrow().isAlive());
      BlockingQueue<Value> seen = new LinkedBlockingQueue<>();
      driver.create(Map.of(ONE, Value.of("a"), TWO, Value.of("b"))).join();
      other.watch(Key.of("bench/"), seen::add);

      driver.put(ONE, Value.of("c")).join();
      assertThat(seen.poll(2, TimeUnit.MINUTES)).isEqualTo(Value.of("c"));

      Known read = driver.read(ONE).join();
      List<Known> written = driver.transact(List.of(read), Map.of(TWO, Value.of("d"))).join();
      assertThat(seen.poll(2, TimeUnit.MINUTES)).isEqualTo(Value.of("d"));
      assertThat(written).containsExactly(driver.read(TWO).join());

      driver.update(ONE, Value.of("e")).join();
      assertThat(seen.poll(2, TimeUnit.MINUTES)).isEqualTo(Value.of("e"));
      assertThatThrownBy(
              () -> driver.transact(List.of(read), Map.of(TWO, Value.of("too late"))).join())
          .isInstanceOf(CompletionException.class);

      driver.updatePlainly(ONE, Value.of("f")).join();
      assertThat(seen.poll(2, TimeUnit.MINUTES)).isEqualTo(Value.of("f"));

      driver.put(THREE, Value.of("g")).join();
      assertThat(driver.read(THREE).join().key()).isEqualTo(THREE);
      if (system.workloads().contains(BenchRow.PAGES)) {
        assertThat(driver.scan(ONE, THREE).join()).isEqualTo(2);
      }
      driver.delete(THREE).join();
      assertThatThrownBy(() -> driver.read(THREE).join()).isInstanceOf(CompletionException.class);
      compete(system, running);
    }
  }

  /**
   * Each cache checks every commit for overbooking, and the end compares the store with the
   * answers.
   */
  private static void compete(TestedSystem tested, RunningSystem system) {
    ClusterTrace trace = ClusterTrace.builtIn();
    ClusterTrace small = new ClusterTrace(trace.nodes().subList(0, 30), trace.requests());
    Map<String, String> tuned = new TreeMap<>();
    tested
        .settings(BenchRow.PLACEMENTS)
        .forEach(setting -> tuned.put(setting.name(), setting.values().getLast()));
    // The second load continues on the tasks and versions of the first.
    for (Map<String, String> variant : List.of(Map.<String, String>of(), tuned)) {
      CompetingPlacements load =
          new CompetingPlacements(
              () -> system.connectScheduler(BenchRow.PLACEMENTS, small, variant),
              new Scenario(small, false),
              new Tuning(3, 8));
      try {
        awaitPlacements(load);
        load.pause();
        Runnable dropHistory = system.markHistory();
        load.resume();
        awaitPlacements(load);
        dropHistory.run();
      } finally {
        load.stop();
      }
      assertThat(load.failures()).isEmpty();
    }
  }

  private static void awaitPlacements(RowLoad load) {
    AtomicLong placed = new AtomicLong();
    await()
        .atMost(Duration.ofMinutes(3))
        .until(
            () -> placed.addAndGet(load.take().operations()) > 100 || !load.failures().isEmpty());
    assertThat(load.failures()).isEmpty();
  }
}
