package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.local.Ports;
import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The scripts that measure run at a tiny size, and report the work that they were given. */
@Tag("benchmarks")
@Tag("long")
@Tag("heavy")
class BenchmarksIT {
  private static final String TRACE = " examples/replay/nodes.csv examples/replay/pods.csv";

  /** As {@code PORTS} in lab/queue/rig.py. */
  private static final int QUEUE_PORTS = 300;

  @ParameterizedTest
  @ValueSource(strings = {"ordinal", "python"})
  void aQueueIsPlaced(String system) throws Exception {
    List<JsonNode> rounds =
        queue(
            "queue-place.py %s \"$ORDINAL\" %s --every 40 --rounds 1 --port %s"
                .formatted(system, TRACE, Ports.consecutive(QUEUE_PORTS)));

    assertThat(numbers(rounds, "jobs")).containsExactly(3);
    assertThat(numbers(rounds, "placed")).containsExactly(3);
  }

  /** Nomad gets its own network, because it needs UDP ports, which {@link Ports} would occupy. */
  @Test
  void nomadPlacesTheSameQueue() throws Exception {
    requireRoot();
    assumeTrue(
        "required".equals(System.getenv("ORDINAL_PROGRAMS"))
            || !shell("command -v micromamba || true").isBlank(),
        "skipped: micromamba is not installed");

    List<JsonNode> rounds =
        jsonLines(
            "lab/queue/with-peer nomad unshare --net sh -ec 'ip link set lo up;"
                + " lab/queue/queue-place.py nomad nomad %s --every 40 --rounds 1'"
                    .formatted(TRACE));

    assertThat(numbers(rounds, "jobs")).containsExactly(3);
    assertThat(numbers(rounds, "placed")).containsExactly(3);
  }

  @Test
  void oneChangeIsMeasuredInTwoClusters() throws Exception {
    List<JsonNode> rounds =
        queue("one-change.py \"$ORDINAL\" --divide 50 --port " + Ports.consecutive(QUEUE_PORTS));

    assertThat(numbers(rounds, "jobs")).containsExactly(20, 200, 20, 200, 20, 200);
    assertThat(numbers(rounds, "median_bytes")).allMatch(bytes -> bytes > 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ordinal \"$ORDINAL\" --clients 2",
        "ordinal \"$ORDINAL\" --docker bridge",
        "docker"
      })
  void tasksRunToTheirEnd(String system) throws Exception {
    requireRoot();
    Program.require("docker", "ORDINAL_DOCKER");

    List<JsonNode> rounds = queue("task-life.py " + system + " --tasks 4 --slots 2 --rounds 1");

    assertThat(numbers(rounds, "tasks")).containsExactly(4);
    assertThat(rounds.getFirst().propertyNames()).contains("per_second", "mib");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--clients 2"})
  void slurmRunsTheSameTasks(String options) throws Exception {
    requireRoot();
    Program.require("apt-get", "ORDINAL_DPKG");

    List<JsonNode> rounds =
        jsonLines(
            "lab/queue/with-peer slurm lab/queue/task-life.py slurm --tasks 4 --slots 2 --rounds 1 "
                + options);

    assertThat(numbers(rounds, "tasks")).containsExactly(4);
    assertThat(rounds.getFirst().propertyNames()).contains("per_second", "mib");
  }

  @Test
  void eachLanguagePacksBothClusters() throws Exception {
    Go.require();

    assertThat(shell("PYTHON=" + Python.recent() + " lab/bench/placer/measure packing 1 1 0"))
        .containsPattern("Java +[1-9].*\\) +[1-9].*\\) +\\d")
        .containsPattern("Python +[1-9].*\\) +[1-9].*\\) +\\d")
        .containsPattern("Go +[1-9].*\\) +[1-9].*\\) +\\d");
  }

  @Test
  void aTaskThatFitsIsMeasuredBesideCallsThatWaitAndCommitNothing() throws Exception {
    assertThat(shell("lab/bench/placer/measure waiting 300 1 1"))
        .containsPattern("\n +300 +\\d+ +0( +[\\d.]+){3}\n");
  }

  @Test
  void backupsAreSavedRestoredAndFollowed() throws Exception {
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");

    assertThat(
            shell(
                "\"$ORDINAL\" run lab/backup/Measure.java --etcd \"$ETCD_BIN\""
                    + " --keys 1000 --rounds 1 --seconds 1 --warm-up 0"))
        .containsPattern("ordinal backup save .* MiB written")
        .containsPattern("ordinal backup restore .* MiB written")
        .containsPattern("snapshot restore .* MiB written")
        .containsPattern("commits a second: [\\d,]+ alone, [\\d,]+ with --follow");
  }

  @Test
  void anIdleNodeIsMeasured() throws Exception {
    Program.require("aws", "ORDINAL_AWS");

    assertThat(shell("PORT=$(python3 -B lab/etcd/free_ports.py) lab/node/idle.sh 2 1"))
        .containsPattern("replica +[1-9]\\d* MiB resident +\\d+ ms")
        .containsPattern("programs +[1-9]\\d* MiB resident +\\d+ ms");
  }

  @Test
  void aServerWithAWorkerIsMeasured() throws Exception {
    assertThat(shell("PORT=$(python3 -B lab/etcd/free_ports.py) lab/node/idle.sh 0 1"))
        .containsPattern("server +[1-9]\\d* MiB resident .* [1-9]\\d* MiB proportional");
  }

  @Test
  void theCommandsAreMeasured() throws Exception {
    assertThat(shell("PORT=$(python3 -B lab/etcd/free_ports.py) lab/node/commands.sh 1"))
        .containsPattern("user +batch submit +[1-9]\\d* ms")
        .containsPattern("admin +get +[1-9]\\d* ms");
  }

  @Test
  void theOutagesOfAClusterAreMeasured() throws Exception {
    requireRoot();
    Program.require("systemd-nspawn", "ORDINAL_NAMESPACES");
    Path _ = Archive.debianPackage(); // Fails early without the package.

    assertThat(LabScript.run("lab/node/year.sh"))
        .containsPattern("cut_power +service +[\\d.]+ s +writes +[\\d.]+ s +lost 0 of [1-9]")
        .containsPattern("restore +service +[\\d.]+ s +writes +[\\d.]+ s +lost \\d+ of [1-9]");
  }

  /** No store can answer sooner than its disks sync, or than it notices a silent leader. */
  @Test
  void thePausesUnderLastingFaultsAreMeasured() throws Exception {
    requireRoot();
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");
    String fourPauses = "[^|]*(\\| (?!0\\.[01])\\d+\\.\\d\\d s ){4}";
    assertThat(
            shell(
                "\"$ORDINAL\" bench faults --etcd \"$ETCD_BIN/etcd\""
                    + " --rows slow-disks,cut-leader --seconds 1 --limit 120"))
        .containsPattern("`slow-disks` \\|" + fourPauses)
        .containsPattern("`cut-leader` \\|" + fourPauses);
  }

  @Test
  void aProbeIsMeasuredBesideEachKindOfNeighbour() throws Exception {
    requireRoot();
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");
    Map<String, String> results =
        Map.of(
            "bulk-load", "4 of 4 transactions",
            "overload", "\\d+ % of the peak of [1-9]",
            "large-values", "(?!0\\.0)[\\d.]+ values a second",
            "large-deletion", "2,048 keys deleted",
            "lease-storm", "[1-9]\\d* of 100 leases .* keys gone",
            "tls-failover", "10 of 10 clients committed");

    String table =
        shell(
            "\"$ORDINAL\" bench faults --etcd \"$ETCD_BIN/etcd\" --divide 100 --seconds 1"
                + " --limit 120 --rows "
                + String.join(",", results.keySet()));

    for (String system : List.of("ordinal", "etcd")) {
      results.forEach((row, result) ->
          assertThat(table)
              .containsPattern(
                  "`%s` \\| %s (\\| [\\d.]+ s ){2}.*\\| %s".formatted(row, system, result)));
    }
  }

  @Test
  void twoSchedulersOfKubernetesBindTheirPods() throws Exception {
    LabScript.requireFolder("K8S_BIN", "ORDINAL_KUBERNETES");
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");

    List<JsonNode> result =
        jsonLines("lab/kubernetes/kube-place.sh" + TRACE + " --pods 6 --schedulers 2");

    assertThat(numbers(result, "bound")).containsExactly(6);
    assertThat(result.getFirst().required("bound_by_scheduler").toString()).isEqualTo("[3,3]");
  }

  private static void requireRoot() {
    assumeTrue(
        "required".equals(System.getenv("ORDINAL_NAMESPACES"))
            || "root".equals(System.getProperty("user.name")),
        "skipped: a network namespace needs root");
  }

  private static List<JsonNode> queue(String command) throws Exception {
    Python.requireDebian();
    return jsonLines(Python.EXPORT + Python.DEBIAN + " lab/queue/" + command);
  }

  private static List<JsonNode> jsonLines(String command) throws Exception {
    return shell(command)
        .lines()
        .filter(line -> line.startsWith("{"))
        .map(JsonMapper.shared()::readTree)
        .toList();
  }

  private static List<Integer> numbers(List<JsonNode> results, String field) {
    return results.stream().map(each -> (int) each.required(field).asDouble()).toList();
  }

  private static String shell(String command) throws Exception {
    return LabScript.run("-c", command);
  }
}
