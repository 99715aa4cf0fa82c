package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.cli.OrdinalMain;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The demo as a person runs it: a program that starts replicas, kills the leader, and verifies. */
class DemoTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  @TempDir private Path folder;

  @Test
  void nothingIsLostWhenTheLeaderIsKilledUnderFourSchedulers() throws Exception {
    JsonNode result =
        demo("--tasks", "400", "--schedulers", "4", "--policy", "fullest-of-8", "--kill-leader");
    assertThat(result.get("verified").asBoolean()).isTrue();
    assertThat(result.get("leaderChanges").asInt()).isPositive();
    assertThat(result.get("electionSeconds").asDouble()).isPositive();
    assertThat(result.get("placingSeconds").asDouble())
        .isPositive()
        .isLessThan(result.get("seconds").asDouble());
    assertThat(result.get("placed").asInt() + result.get("unplaced").asInt()).isEqualTo(400);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"best-fit, 7669"})
  void oneSchedulerPlacesTheTraceAsTheReferenceDoes(String policy, int placed) throws Exception {
    String variable = System.getenv("ORDINAL_OPENB");
    assumeTrue(variable != null, "skipped: ORDINAL_OPENB does not name the folder of the trace");
    Path trace = Path.of(String.valueOf(variable));
    String nodes = trace.resolve("openb_node_list_all_node.csv").toString();
    String pods = trace.resolve("openb_pod_list_default.csv").toString();
    String placements = folder.resolve("placements.csv").toString();
    JsonNode result =
        demo(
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
    run(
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

  @Tag("long")
  @Test
  void aWatchedDemoServesItsConsoleUntilItIsStopped() throws Exception {
    Path output = folder.resolve("output");
    Process demo =
        command("--watch", "--tasks", "40", "--replicas", "1")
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

  private JsonNode demo(String... options) throws IOException, InterruptedException {
    ProcessBuilder process = command(options);
    process.command().add("--json");
    return JSON.readTree(run(process));
  }

  private ProcessBuilder command(String... options) throws IOException {
    List<String> command = new ArrayList<>(QuickStart.of(OrdinalMain.class, "-Xmx1g").words());
    command.add("demo");
    command.addAll(List.of(options));
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().put("ORDINAL_LAUNCHER", launcher().toString());
    return process;
  }

  /** What the demo starts its replicas with; stands in for the script at the root. */
  private Path launcher() throws IOException {
    String words =
        Servers.launcher().words().stream()
            .map(word -> "'" + word + "'")
            .collect(Collectors.joining(" "));
    Path script = folder.resolve("ordinal");
    Files.writeString(script, "#!/bin/sh\nexec %s \"$@\"\n".formatted(words));
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  /** Standard output of a process that must end with exit code 0. */
  private String run(ProcessBuilder process) throws IOException, InterruptedException {
    Path said = folder.resolve("said");
    Process running = process.redirectError(said.toFile()).start();
    String output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int code = running.waitFor();
    assertThat(code).as("exit code; it said:%n%s%n%s", output, Files.readString(said)).isZero();
    return output;
  }
}
