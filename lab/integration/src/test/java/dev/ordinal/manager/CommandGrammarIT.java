package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.BatchMain;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The verbs of {@code cluster} and {@code batch} take units and print JSON, by both routes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandGrammarIT {
  private TestManager manager;
  private EcsClient ecs;

  private record Output(String out, String err) {}

  @BeforeAll
  void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    manager.addInstance("default", "m5.large", "a");
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'web', 'containerDefinitions': [{'name': 'c', 'image': 'c', 'memory': 10}]}");
    ecs.call("CreateService", "{'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': 0}");
    """
    cluster quota a --ceiling cpu=2cores,memory=4g --guarantee cpu=0.5cores
    cluster preemption yes --min-run-time 90
    cluster limits --lost-after 5m --wait 2h
    cluster history --mib 1g --keep 36h
    cluster file-system fs-1 --nfs files:/export
    cluster pause mine
    batch queue --preemption on --backfill false --patience 2m --half-life 1w --weight a=3
    batch submit j web hidden --env K=hidden --cpu 1core --memory 1g --deadline 2h --time-limit 90
    batch schedule nightly web hidden --env K=hidden --cron 0\t2\t*\t*\t*
    """
        .lines()
        .forEach(command -> run(0, command + byManager()));
  }

  @AfterAll
  void close() {
    manager.close();
  }

  private String byManager() {
    return " --manager http://127.0.0.1:" + manager.port();
  }

  private String byStore() {
    return " --addresses " + manager.storeAddresses().getFirst();
  }

  private static Output run(int code, String command) {
    String[] words = command.split(" +", -1);
    CommandLine line = words[0].equals("batch") ? BatchMain.commandLine() : ClusterMain.line();
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    assertThat(line.execute(Arrays.copyOfRange(words, 1, words.length)))
        .as("%s: %s", command, err)
        .isEqualTo(code);
    return new Output(out.toString(), err.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "cluster services, /name, web",
    "cluster instances, /type, m5.large",
    "cluster why web, /sentences/0, .+",
    "cluster explain web, /reason, .+",
    "cluster shares, /paused/0, mine",
    "cluster history, /keepSeconds, 129600",
    "cluster settings, /quotas/a/ceiling/memory, 4096",
    "cluster quota a, /ceiling/cpu, 2048",
    "cluster quota b, /guarantee/cpu, 0",
    "cluster preemption, /minRunSeconds, 90",
    "cluster limits, /waitSeconds, 7200",
    "cluster network, /on, true|false",
    "cluster file-system, /source/server, files",
    "cluster dry-run web, /wanted, 1",
    "cluster audit, /order, \\d+",
    "batch list, /state, WAITING",
    "batch list --summary, /states/FAILED, 0",
    "batch queue, /halfLifeDays, 7",
    "batch schedules nightly, /next, .*T02:00:00.000Z"
  })
  void aVerbPrintsOnlyJsonWithoutCommandsAndVariables(String verb, String field, String value) {
    for (String route : List.of(byManager(), byStore())) {
      String out = run(0, verb + " --json --cluster default" + route).out();
      assertThat(out).hasLineCount(1).doesNotContain("hidden");
      JsonNode object = JsonMapper.shared().readTree(out);
      assertThat(object.at(field).asString("")).as(out).matches(value);
    }
  }

  @Test
  void jsonKeepsTheExitCode() {
    assertThat(run(1, "batch wait j --timeout 0 --json" + byStore()).out())
        .startsWith("{\"jobs\":1,");
  }

  @Test
  void theRowsOfSettingsAreCommandsThatGiveAnotherClusterTheSameSettings() {
    ecs.call("CreateCluster", "{'clusterName': 'copy'}");
    List<String> rows = settings("default");
    assertThat(rows).contains("batch queue --patience 2m", "cluster history --mib 1024");

    rows.forEach(row -> run(0, row + " --cluster copy" + byStore()));

    assertThat(settings("copy")).isEqualTo(rows);
  }

  /** Leaves out the range of the network, which no two clusters share. */
  private List<String> settings(String cluster) {
    return run(0, "cluster settings --cluster " + cluster + byManager())
        .out()
        .lines()
        .skip(1)
        .filter(row -> !row.contains("--range"))
        .map(row -> row.replaceAll(" +", " "))
        .toList();
  }

  @Test
  void aFewBareCpuUnitsGetOneWarning() {
    ecs.call("CreateCluster", "{'clusterName': 'small'}");
    for (String verb :
        List.of("batch submit k web --dry-run --cpu 2", "cluster quota a --ceiling cpu=2")) {
      assertThat(run(0, verb + " --cluster small" + byManager()).err())
          .containsOnlyOnce("write 2cores");
    }
  }

  @Test
  void noOptionThatNamesAClusterIsIgnored() {
    assertThat(run(1, "cluster secret list --cluster absent" + byManager()).err())
        .contains("no cluster 'absent'");
    assertThat(run(2, "cluster tasks" + byManager() + byStore()).err()).contains("not both");
  }
}
