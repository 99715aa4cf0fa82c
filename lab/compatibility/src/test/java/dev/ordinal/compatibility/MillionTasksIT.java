package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Stopwatch;
import dev.ordinal.agent.Agent;
import dev.ordinal.agent.Identity;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.UsageRows;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.usage.Usage;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.service.NodeProcess;
import dev.ordinal.node.service.RunFiles;
import dev.ordinal.testbed.Http;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs a million short tasks through a node with default settings. {@code -Dordinal.tasks=N} runs
 * fewer.
 */
@Tag("history")
@Tag("long")
@Tag("alone")
@EnabledOnOs(OS.LINUX)
class MillionTasksIT {
  private static final int TASKS = Integer.getInteger("ordinal.tasks", 1_000_000);
  private static final int ROUNDS = 10;
  private static final int JOB_TASKS = 1_000;
  private static final int AGENTS = 10;

  private static final int TASK_CPU = 128;
  private static final long GROWTH_MIB_MAX = 32;

  private final LoopbackServer server;
  private final List<Agent> agents = new ArrayList<>();

  /** These sums come from the journal, and not from the code that is tested. */
  private final AtomicLong ends = new AtomicLong();

  private final AtomicLong cpuMillis = new AtomicLong();

  MillionTasksIT(@TempDir Path folder) {
    this.server = new LoopbackServer(folder);
  }

  @AfterEach
  void stop() throws Exception {
    agents.forEach(Agent::close);
    server.stop();
  }

  @Test
  void memoryStaysFlatAndTheSumsAreExactAfterKills() throws Exception {
    NodeFolder node = server.start();
    TlsSettings tls = TlsSettings.of(node.admin().resolve("client.pem"), null, null).orElseThrow();
    List<String> store = List.of(node.settings().endpoints().address(Port.CLIENTS));
    TlsCredentials trust =
        new TlsCredentials(TlsSettings.of(null, null, node.authority()).orElseThrow());
    try (Http http = new Http(HttpClient.newBuilder().sslContext(trust.context()));
        OrdinalClient client = OrdinalClient.builder(store).tls(tls).build();
        Subscription _ =
            client.subscribe(
                client.snapshot().order(), List.of(Keys.TASKS.under().start()), this::count)) {
      startAgents(node, http.client());
      measure("without history");
      List<Long> heaps = runRounds(client);
      assertThat(heaps.getLast()).isLessThan(heaps.getFirst() + GROWTH_MIB_MAX);
      Catalog seen = new DirectStore(client).current();
      Usage sum =
          UsageRows.read(seen, "default", seen.documents().now(), 2).sums().values().stream()
              .reduce(Usage.NONE, Usage::plus);
      assertThat(sum.attempts()).isEqualTo(TASKS).isEqualTo(ends.get());
      assertThat(sum.allocated().cpu()).isEqualTo(cpuMillis.get());
      System.out.println(server.run("./ordinal cluster history; ./ordinal cluster usage"));
      measure("with history");
    }
  }

  /**
   * Kills processes in the first rounds, and returns the live heap at the start and the end of the
   * rest.
   */
  private List<Long> runRounds(OrdinalClient client) throws Exception {
    List<NodeProcess> victims =
        List.of(NodeProcess.PROGRAMS, NodeProcess.REPLICA, NodeProcess.PROGRAMS);
    List<Long> heaps = new ArrayList<>();
    int size = TASKS / ROUNDS;
    for (int round = 0; round < ROUNDS; round++) {
      Stopwatch took = Stopwatch.createStarted();
      server.run(
          """
          seq -f '{"name": "r%d-%%g", "definition": "short", "count": %d}' %d |
            ./ordinal batch submit-file -
          """
              .formatted(round, JOB_TASKS, size / JOB_TASKS));
      if (round < victims.size()) {
        long half = (long) round * size + size / 2;
        await().atMost(Duration.ofMinutes(10)).until(() -> ends.get() >= half);
        process(victims.get(round)).destroyForcibly();
      }
      long all = (round + 1L) * size;
      await().atMost(Duration.ofMinutes(10)).until(() -> ends.get() >= all);
      server.run("./ordinal batch wait --prefix r%d-".formatted(round));
      System.out.printf(
          "%,d tasks, %,d of them in memory; this round took %s; resident KiB %s%n",
          all, client.snapshot().count(Keys.TASKS.under()), took, residentKib());
      if (round == victims.size() || round == ROUNDS - 1) {
        await()
            .atMost(Duration.ofMinutes(3))
            .pollInterval(Duration.ofSeconds(2))
            .until(() -> client.snapshot().count(Keys.TASKS.under()) < 2_000);
        heaps.add(liveHeapMib());
      }
    }
    return heaps;
  }

  private void count(JournalRecord record) {
    for (Change change : record.changes()) {
      if (change.content() instanceof Value value && value.text().contains("\"stoppedAt\"")) {
        JsonNode task = JsonMapper.shared().readTree(value.toBytes());
        cpuMillis.addAndGet(
            TASK_CPU * (task.path("stoppedAt").asLong() - task.path("createdAt").asLong()));
        ends.incrementAndGet();
      }
    }
  }

  /** Prints the median times of commands and of a restart, and the memory after it. */
  private void measure(String when) throws Exception {
    for (String command :
        List.of(
            "batch submit probe-$$ short --cpu 1000000",
            "batch list --summary",
            "cluster services")) {
      List<Long> millis = new ArrayList<>();
      for (int run = 0; run < 5; run++) {
        Stopwatch took = Stopwatch.createStarted();
        server.run("./ordinal " + command);
        millis.add(took.elapsed().toMillis());
      }
      System.out.printf("%s, %s: %d ms%n", when, command, millis.stream().sorted().toList().get(2));
    }
    server.run("./ordinal batch cancel-all --prefix probe-");
    ProcessHandle old = process(NodeProcess.PROGRAMS);
    old.destroy();
    await()
        .until(() ->
            files().process(NodeProcess.PROGRAMS).filter(now -> !now.equals(old)).isPresent());
    Stopwatch start = Stopwatch.createStarted();
    await().until(files()::isReady);
    System.out.printf("%s, start of the programs: %s%n", when, start);
    long _ = liveHeapMib();
  }

  /** Returns that of the programs, and that of the replica. */
  private List<String> residentKib() throws Exception {
    return server
        .run(
            "ps -o rss= %d; ps -o rss= %d"
                .formatted(process(NodeProcess.PROGRAMS).pid(), process(NodeProcess.REPLICA).pid()))
        .lines()
        .toList();
  }

  private long liveHeapMib() throws Exception {
    long pid = process(NodeProcess.PROGRAMS).pid();
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");

    long mib =
        Long.parseLong(
                server.run(
                    "'%s' %d GC.class_histogram | awk '/^Total/ { print $3 }'"
                        .formatted(jcmd, pid)))
            >> 20;
    System.out.printf(
        "live heap %d MiB; resident KiB of programs and replica %s%n", mib, residentKib());
    return mib;
  }

  private void startAgents(NodeFolder node, HttpClient http) throws Exception {
    Signer signer =
        new Signer(
            server.run("echo $AWS_ACCESS_KEY_ID"),
            server.run("echo $AWS_SECRET_ACCESS_KEY"),
            "us-east-1");
    ManagerClient manager =
        new ManagerClient(
            http, List.of(node.settings().endpoints().url(Port.MANAGER)), Optional.of(signer));
    Map<String, ?> container = Map.of("name", "c", "image", "any", "cpu", TASK_CPU, "memory", 16);
    manager.call(
        "RegisterTaskDefinition",
        Map.of("family", "short", "containerDefinitions", List.of(container)));
    for (int number = 0; number < AGENTS; number++) {
      agents.add(
          new Agent(
              manager,
              new Agent.Machine("default", 64 * TASK_CPU, 4_096, List.of()),
              new SimulatedRuntime(ContainerLifetime.lasting(Duration.ZERO)),
              new Identity(Optional.empty())));
      agents.getLast().start();
    }
  }

  private RunFiles files() {
    return new RunFiles(server.folder().resolve("node"));
  }

  private ProcessHandle process(NodeProcess which) {
    return files().process(which).orElseThrow();
  }
}
