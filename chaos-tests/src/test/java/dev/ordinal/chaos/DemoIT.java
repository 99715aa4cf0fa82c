package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.chaos.cluster.Processors;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The demo with its console, and on the real trace. */
@Tag("demo")
class DemoIT {
  @TempDir private Path folder;

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"first-fit, 7784", "best-fit, 7669"})
  void oneSchedulerPlacesTheTraceAsTheReferenceDoes(String policy, int placed) throws Exception {
    String variable = System.getenv("ORDINAL_OPENB");
    assumeTrue(variable != null, "skipped: ORDINAL_OPENB does not name the folder of the trace");
    Path trace = Path.of(String.valueOf(variable));
    String nodes = trace.resolve("openb_node_list_all_node.csv").toString();
    String pods = trace.resolve("openb_pod_list_default.csv").toString();
    String placements = folder.resolve("placements.csv").toString();
    DemoProcess demo = new DemoProcess(folder, Processors.TWO);
    JsonNode result =
        demo.result(
            "--nodes",
            nodes,
            "--pods",
            pods,
            "--schedulers",
            "1",
            "--policy",
            policy,
            "--placements",
            placements);
    assertThat(result.get("verified").asBoolean()).isTrue();
    assertThat(result.get("placed").asInt()).isEqualTo(placed);
    assertThat(result.get("conflicts").asInt()).isZero();
    String checker = trace.resolve("check_placement.py").toString();
    demo.run(
        new ProcessBuilder(
            "python3",
            checker,
            "verify",
            "--nodes",
            nodes,
            "--pods",
            pods,
            "--placements",
            placements));
  }

  @Test
  void aWatchedDemoServesItsConsoleUntilItIsStopped() throws Exception {
    Path output = folder.resolve("output");
    Process demo =
        new DemoProcess(folder, Processors.TWO)
            .command("--watch", "--tasks", "40", "--replicas", "1")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try (HttpClient http = HttpClient.newHttpClient()) {
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() -> !demo.isAlive() || Files.readString(output).contains("stays open"));
      String said = Files.readString(output);
      assertThat(said).contains("4 schedulers placed 40 tasks").doesNotContain("Exception");
      URI console = URI.create(said.replaceAll("(?s).*The console is at (\\S+)#.*", "$1"));
      HttpRequest page = HttpRequest.newBuilder(console).build();
      assertThat(http.send(page, HttpResponse.BodyHandlers.ofString()).body())
          .contains("<title>Ordinal");
    } finally {
      demo.destroy();
    }
    assertThat(demo.waitFor()).isZero();
  }
}
