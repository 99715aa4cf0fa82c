package dev.ordinal.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.bench.load.CompetingPlacements;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.CompetingScheduler;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.Participant;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.placement.PlacementTally;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.bench.postgresql.PostgresSystem;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.ProgramMissing;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import dev.ordinal.bench.valkey.ValkeySystem;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The adapters of PostgreSQL and Valkey, on the real servers. */
@Tag("benchmarks")
class DatabasesIT {
  private static final ClusterTrace OPENB = ClusterTrace.builtIn();

  /** On few nodes, the schedulers compete for most of them. */
  private static final ClusterTrace TRACE =
      new ClusterTrace(OPENB.nodes().subList(0, 30), OPENB.requests());

  @Test
  void everyDesignOfPostgresqlKeepsWhatItAcknowledges() throws Exception {
    check(
        new PostgresSystem(),
        List.of(
            Map.of("design", "one_lock", "sync", "unlocked"),
            Map.of("design", "one_lock", "sync", "locked", "chooser", "server", "pool", "2"),
            Map.of("design", "row_locks", "sync", "unlocked", "pool", "2"),
            Map.of("design", "row_locks", "sync", "locked", "chooser", "server")));
  }

  @Test
  void valkeyKeepsWhatItAcknowledges() throws Exception {
    check(new ValkeySystem(), List.of(Map.of(), Map.of("chooser", "server", "pool", "2")));
  }

  @Test
  void aComparisonCountsTheChildrenOfPostgresql() {
    StringWriter json = new StringWriter();
    StringWriter progress = new StringWriter();
    String command =
        "compare --systems=postgresql --rows=single-1 --replicas=1 --keys=1000 --prior-commits=10"
            + " --warm-up=0 --windows=1 --seconds=1 --trial-seconds=1 --json";

    int code =
        BenchMain.commandLine()
            .setOut(new PrintWriter(json))
            .setErr(new PrintWriter(progress))
            .execute(command.split(" ", -1));

    progress
        .toString()
        .lines()
        .filter(line -> line.startsWith("postgresql is not measured: "))
        .forEach(DatabasesIT::skip);
    assertThat(code).as("%s", progress).isZero();
    JsonNode result = JsonMapper.builder().build().readTree(json.toString()).at("/results/0");
    assertThat(result.at("/load/batch").asInt()).isOne();
    // The first process of PostgreSQL does none of the work, and takes under 1 µs for a commit.
    assertThat(result.at("/costs/allServersCpuMicros").asDouble()).isGreaterThan(5);
  }

  private static void skip(String reason) {
    assertThat(System.getenv("ORDINAL_DATABASES")).as(reason).isNotEqualTo("required");
    System.out.println("SKIPPED a database: " + reason);
    Assumptions.abort(reason);
  }

  private static void check(TestedSystem system, List<Map<String, String>> variants)
      throws Exception {
    List<ProcessHandle> servers = List.of();
    try (PeerDelay delay = new PeerDelay(Duration.ofMillis(2));
        RunningSystem running = system.start(new SystemSetup(3, Map.of(), null, delay, Map.of()))) {
      assertThat(running.pids()).hasSize(3);
      for (Map<String, String> variant : variants) {
        Supplier<PlacementStore> connect =
            () -> running.connectScheduler(BenchRow.PLACEMENTS, TRACE, variant);
        compete(connect, 32);
        compete(connect, 1);
        waitsForASecondServer(running, connect);
      }
      servers = withDescendants(running.pids());
    } catch (ProgramMissing missing) {
      skip(String.valueOf(missing.getMessage()));
    }
    assertThat(servers).noneMatch(ProcessHandle::isAlive);
  }

  /** At its end, the load checks the stored tasks against the answers and the nodes' capacities. */
  private static void compete(Supplier<PlacementStore> connect, int batch) {
    CompetingPlacements load =
        new CompetingPlacements(connect, new Scenario(TRACE, false), new Tuning(4, batch));
    AtomicLong placed = new AtomicLong();
    try {
      await()
          .atMost(Duration.ofMinutes(3))
          .until(
              () -> placed.addAndGet(load.take().operations()) > 200 || !load.failures().isEmpty());
    } finally {
      load.stop();
    }
    assertThat(load.failures()).isEmpty();
  }

  private static void waitsForASecondServer(RunningSystem running, Supplier<PlacementStore> connect)
      throws Exception {
    List<ProcessHandle> second = withDescendants(running.pids().subList(1, 2));
    List<ProcessHandle> both = withDescendants(running.pids().subList(1, 3));
    try (PlacementStore store = connect.get();
        PlacementStore observer = connect.get()) {
      List<Binding> present = store.list();
      var run =
          new CompetingScheduler.Run(
              new Scenario(TRACE, false),
              present,
              1,
              1,
              () -> 0,
              () -> Value.of(""),
              new PlacementTally());
      var _ = Participant.of(run, 0, store);
      signal("STOP", both);
      CompletableFuture<?> commit = store.commit(new Decision(0, present.subList(0, 1), List.of()));

      assertThatThrownBy(() -> commit.get(300, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      signal("CONT", second);
      commit.get(2, TimeUnit.MINUTES);
      assertThat(observer.list()).doesNotContain(present.getFirst());
    } finally {
      signal("CONT", both);
    }
  }

  private static List<ProcessHandle> withDescendants(List<Long> pids) {
    return pids.stream()
        .map(pid -> ProcessHandle.of(pid).orElseThrow())
        .flatMap(server -> Stream.concat(Stream.of(server), server.descendants()))
        .toList();
  }

  private static void signal(String name, List<ProcessHandle> processes)
      throws IOException, InterruptedException {
    List<String> pids = processes.stream().map(each -> Long.toString(each.pid())).toList();
    new ProcessBuilder("sh", "-c", "kill -%s %s".formatted(name, String.join(" ", pids)))
        .start()
        .waitFor();
  }
}
