package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.testbed.Http;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The demo with a killed leader, with its console, and on the real trace. */
@Tag("demo")
class DemoIT {
  @TempDir private Path folder;

  @Test
  void nothingIsLostWhenTheLeaderIsKilledUnderFourSchedulers() throws Exception {
    JsonNode result =
        result(
            Processors.FOUR,
            "--tasks",
            "400",
            "--schedulers",
            "4",
            "--policy",
            "fullest-of-8",
            "--kill-leader");
    assertThat(result.get("verified").asBoolean()).isTrue();
    assertThat(result.get("leaderChanges").asInt()).isPositive();
    assertThat(result.get("electionSeconds").asDouble()).isPositive();
    assertThat(result.get("placingSeconds").asDouble())
        .isPositive()
        .isLessThan(result.get("seconds").asDouble());
    assertThat(result.get("placed").asInt() + result.get("unplaced").asInt()).isEqualTo(400);
  }

  @Test
  void oneSchedulerPlacesTheTraceAsTheReferenceDoes() throws Exception {
    JsonNode result = checkedOnTheTrace("--schedulers=1", "--policy=first-fit", "--replicas=1");

    assertThat(result.get("placed").asInt()).isEqualTo(7_784);
    assertThat(result.get("conflicts").asInt()).isZero();
  }

  @Tag("long")
  @Test
  void bestFitPlacesTheTraceAsTheReferenceDoes() throws Exception {
    JsonNode result = checkedOnTheTrace("--schedulers=1", "--policy=best-fit");

    assertThat(result.get("placed").asInt()).isEqualTo(7_669);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"fullest-of-8", "least-fragmented", "random", "first-fit", "best-fit"})
  void theIndependentCheckerAcceptsCompetingSchedulersOfEveryPolicy(String policy)
      throws Exception {
    JsonNode result = checkedOnTheTrace("--policy=" + policy, "--batch=25", "--alternatives=3");

    assertThat(result.get("placed").asInt() + result.get("unplaced").asInt()).isEqualTo(8_152);
  }

  /** Runs the demo on the real trace, and gives its placements to the trace's own checker. */
  private JsonNode checkedOnTheTrace(String... options) throws Exception {
    Path trace = trace();
    String nodes = trace.resolve("openb_node_list_all_node.csv").toString();
    String pods = trace.resolve("openb_pod_list_default.csv").toString();
    String placements = folder.resolve("placements.csv").toString();

    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(List.of("--nodes", nodes, "--pods", pods, "--placements", placements));
    JsonNode result = result(Processors.TWO, words.toArray(String[]::new));
    assertThat(result.get("verified").asBoolean()).isTrue();
    String checker = trace.resolve("check_placement.py").toString();
    Program.run(
        0,
        new ProcessBuilder(
                "python3",
                checker,
                "verify",
                "--nodes",
                nodes,
                "--pods",
                pods,
                "--placements",
                placements)
            .redirectErrorStream(true));
    return result;
  }

  @Test
  void waitingTasksPreemptLowerClasses() throws Exception {
    Path nodes =
        Files.writeString(
            folder.resolve("nodes.csv"),
            "sn,cpu_milli,memory_mib,gpu,model\na,4000,4000,2,T4\nb,4000,4000,2,T4\n");
    List<String> pods = new ArrayList<>(List.of("name,cpu_milli,memory_mib,num_gpu,gpu_milli,qos"));
    IntStream.range(0, 8).forEach(i -> pods.add("low" + i + ",100,100,1,500,be"));
    IntStream.range(0, 3).forEach(i -> pods.add("high" + i + ",100,100,1,1000,LS"));

    JsonNode classes = withQos(nodes, pods, "--replicas=1", "--schedulers=1").get("classes");

    assertThat(classes.findValuesAsString("qos")).containsExactly("LS", "BE");
    assertThat(classes.findValuesAsString("running")).containsExactly("3", "2");
    assertThat(classes.findValuesAsString("preempted")).containsExactly("0", "6");
  }

  /** The demo's own verification looks for a task that waits for the capacity of a lower class. */
  @Test
  @Tag("long")
  void atThirtyPercentOverloadNoTaskWaitsForALowerClass() throws Exception {
    List<String> trace = Files.readAllLines(trace().resolve("openb_pod_list_default.csv"));
    List<String> pods = new ArrayList<>(trace);
    // The trace asks for 98 % of the GPUs.
    IntStream.iterate(1, i -> i < trace.size(), i -> i + 3)
        .forEach(i -> pods.add("again-" + trace.get(i)));
    Collections.shuffle(pods.subList(1, pods.size()), new SplittableRandom(1));

    JsonNode classes =
        withQos(
                trace().resolve("openb_node_list_all_node.csv"),
                pods,
                "--batch=25",
                "--kill-leader")
            .get("classes");

    System.out.println(classes);
    assertThat(classes.findValues("preempted").getLast().asInt()).isGreaterThan(500);
  }

  private JsonNode withQos(Path nodes, List<String> pods, String... options) throws Exception {
    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(
        List.of(
            "--qos",
            "--nodes=" + nodes,
            "--pods=" + Files.write(folder.resolve("pods.csv"), pods)));
    JsonNode result = result(Processors.TWO, words.toArray(String[]::new));
    assertThat(result.get("faults")).isEmpty();
    return result;
  }

  private static JsonNode result(Processors processors, String... options) throws Exception {
    ProcessBuilder demo =
        new ProcessBuilder(Servers.launcher(processors).command(List.of("demo", "--json")));
    demo.command().addAll(List.of(options));
    return JsonMapper.shared().readTree(Program.run(0, demo));
  }

  private static Path trace() {
    String variable = System.getenv("ORDINAL_OPENB");
    assumeTrue(variable != null, "skipped: ORDINAL_OPENB does not name the folder of the trace");
    return Path.of(String.valueOf(variable));
  }

  @Test
  void aWatchedDemoServesItsConsoleUntilItIsStopped() throws Exception {
    Path output = folder.resolve("output");
    Process demo =
        Ordinal.command("demo", "--watch", "--tasks", "40", "--replicas", "1")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() -> !demo.isAlive() || Files.readString(output).contains("stays open"));
      String said = Files.readString(output);
      assertThat(said)
          .contains("4 schedulers placed 40 tasks")
          .doesNotContain("Exception", "cluster manager");
      String console = said.replaceAll("(?s).*The console is at (\\S+)#.*", "$1");
      assertThat(Http.get(console)).contains("<title>Ordinal");
    } finally {
      demo.destroy();
    }
    assertThat(demo.waitFor()).isZero();
  }
}
