package dev.ordinal.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.admin.Membership;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Programs in Go and Python do their background work on real replicas, beside Java. The short forms
 * of the long tests are in client/conformance.
 */
@Tag("go")
class BackgroundWorkIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Key LEADER = Key.of("leader");
  private static final Key VERSION = Key.of("config/version");

  @TempDir private Path folder;
  private final List<Process> started = new ArrayList<>();

  enum Language {
    GO,
    PYTHON
  }

  @BeforeEach
  void buildTheProgram() throws Exception {
    Go.require();
    Python.requireDebian();
    Program.run(0, Go.of(Go.MODULE, "go", "build", "-o", goProgram(), "./internal/standby"));
  }

  @AfterEach
  void endThePrograms() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void candidatesInAllLanguagesCompeteForTheSameRows() throws Exception {
    try (LocalCluster cluster = start(1);
        OrdinalClient client = connect(cluster)) {
      Lease lease = client.lease(PATIENCE);
      Lock first = client.campaign(LEADER, Value.of("java"), lease);
      Key mark =
          client.snapshot().scan(KeyRange.prefix("ordinal/campaign/")).toList().getFirst().key();
      List<Part> standbys = inEachLanguage(cluster, "lead");
      // A standby that ignored the lock would now take the key, and fail the guards below.
      letPass(client, Duration.ofSeconds(2));
      OrderId lastWrite =
          client
              .commit(first.guards(Transaction.blind()).delete(VERSION).build())
              .orThrow()
              .order();
      first.close();

      List<Long> tokens = new ArrayList<>();
      for (Part standby : standbys) {
        String[] said = standby.finish().split(" ", 2);
        assertThat(Long.parseLong(said[0])).isGreaterThan(lastWrite.value());
        assertThat(said[1]).isEqualTo(mark.text());
        tokens.add(Long.parseLong(said[0]));
      }
      assertThat(client.campaign(LEADER, Value.of("java"), lease).token().value())
          .isGreaterThan(tokens.stream().max(Long::compare).orElseThrow());
    }
  }

  @Test
  @Tag("long")
  @Tag("heavy")
  void idleClientsSurviveTheReplacementOfAllReplicas() throws Exception {
    try (LocalCluster cluster = start(3);
        OrdinalClient operator = connect(cluster);
        OrdinalClient watcher = connect(cluster)) {
      Transaction.Builder setup = Transaction.blind().put(VERSION, Value.of("old"));
      operator.commit(setup.createPool(Key.of("node/1"), Amounts.of("cpu", 8)).build()).orThrow();
      Lock leadership = operator.campaign(LEADER, Value.of("java"), operator.lease(PATIENCE));
      Mirror mirror = watcher.mirror(List.of(VERSION));
      List<Part> mirrors = inEachLanguage(cluster, "watch");
      List<Part> placers = inEachLanguage(cluster, "place");
      List<Part> standbys = inEachLanguage(cluster, "lead");

      for (int node = 3; node >= 1; node--) {
        replace(cluster, operator.admin().membership(), node);
        letPass(operator, Duration.ofSeconds(node == 1 ? 6 : 1));
        cluster.replica(node).stop();
      }
      OrderId written =
          operator
              .commit(Transaction.blind().put(VERSION, Value.of("new")).build())
              .orThrow()
              .order();
      leadership.close();

      assertThat(mirror.awaitOrder(written).join().get(VERSION).orElseThrow().value().text())
          .isEqualTo("new");
      for (int index = 0; index < Language.values().length; index++) {
        assertThat(mirrors.get(index).finish()).isEqualTo("new");
        assertThat(placers.get(index).finish()).isEqualTo("node/1");
        assertThat(standbys.get(index).finish()).endsWith("/leader");
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  @Tag("alone")
  void aClientKeepsTwentyThousandLeasesOfTenSeconds(Language language) throws Exception {
    try (LocalCluster cluster = start(3);
        OrdinalClient client = connect(cluster)) {
      Part holder = play(language, cluster, "hold", "20000");
      letPass(client, Duration.ofSeconds(30));
      assertThat(holder.finish()).isEqualTo("0 lost");
    }
  }

  /** Waits until the store's clock has advanced. */
  private static void letPass(OrdinalClient client, Duration time) {
    Key timer = Key.of("timer");
    client
        .commit(Transaction.blind().put(timer, Value.of(""), Tenure.limited(time)).build())
        .orThrow();
    await().atMost(PATIENCE).until(() -> client.snapshot().get(timer).isEmpty());
  }

  private static void replace(LocalCluster cluster, Membership membership, int node) {
    int successor = cluster.join(membership.list().cluster()).node();
    await()
        .atMost(PATIENCE)
        .until(
            () -> membership.list().guests().stream().anyMatch(each -> isReady(each, successor)));
    var _ = membership.change(new MemberChange.Replace(node, successor));
  }

  private static boolean isReady(MemberList.Guest guest, int node) {
    MemberList.Progress progress = guest.progress();
    return guest.node() == node && progress != null && progress.ready();
  }

  private LocalCluster start(int replicas) throws IOException, InterruptedException {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, replicas);
    return LocalCluster.start(Ordinal.launcher(), layout, false);
  }

  private static OrdinalClient connect(LocalCluster cluster) {
    return OrdinalClient.builder(cluster.addresses())
        .commitTimeout(PATIENCE)
        .readTimeout(PATIENCE)
        .build();
  }

  private String goProgram() {
    return folder.resolve("standby").toString();
  }

  private List<Part> inEachLanguage(LocalCluster cluster, String part) throws IOException {
    return List.of(play(Language.GO, cluster, part), play(Language.PYTHON, cluster, part));
  }

  /** Starts a program, and returns when it is ready. */
  private Part play(Language language, LocalCluster cluster, String... words) throws IOException {
    ProcessBuilder program =
        switch (language) {
          case GO -> Program.of(folder, goProgram());
          case PYTHON -> Python.of(Python.PACKAGE, Python.DEBIAN, "tests/standby.py");
        };
    program.command().addAll(List.of(words));
    program.environment().put("ORDINAL_ADDRESSES", String.join(",", cluster.addresses()));
    Path errors = Files.createTempFile(folder, "errors", ".txt");
    Process process = program.redirectErrorStream(false).redirectError(errors.toFile()).start();
    started.add(process);
    Part part = new Part(process, process.inputReader(UTF_8), errors);
    assertThat(part.output().readLine()).as(Files.readString(errors)).isEqualTo("ready");
    return part;
  }

  private record Part(Process process, BufferedReader output, Path errors) {
    /** Ends its input, and returns what it has printed since it was ready. */
    String finish() throws IOException, InterruptedException {
      process.getOutputStream().close();
      String said = output.readAllAsString().strip();
      assertThat(process.waitFor()).as(Files.readString(errors)).isZero();
      return said;
    }
  }
}
