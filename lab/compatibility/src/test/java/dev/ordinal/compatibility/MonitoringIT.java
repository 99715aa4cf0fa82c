package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The alert rules and the dashboard work with the metrics of replicas, managers and webhooks. */
class MonitoringIT {
  private static final Path FOLDER = Page.PROJECT.resolve("packaging/release/monitoring");
  private static final Pattern METRIC = Pattern.compile("\\b(?:ordinal|jvm|process|system)_\\w+");

  /** {@code ReferenceTest} keeps the rows of this page equal to what a replica serves. */
  private static final Path METRICS = Page.PROJECT.resolve("docs/reference/metrics.md");

  @Test
  void everyMetricThatTheyNameExists() throws IOException {
    List<String> served =
        find(Pattern.compile("(?m)^\\| `(\\w+)` \\| (\\w+) \\|"), METRICS)
            .flatMap(row -> series(row.group(1), row.group(2)))
            .toList();
    List<String> all =
        Stream.concat(
                served.stream(),
                Stream.of(
                        find(METRIC, METRICS.resolveSibling("manager-metrics.md")),
                        find(METRIC, Page.PROJECT.resolve("docs/operate/machines.md")),
                        find(METRIC, Page.PROJECT.resolve("docs/operate/kubernetes.md")))
                    .flatMap(found -> found.map(MatchResult::group)))
            .toList();
    for (String file : List.of("alerts.yaml", "dashboard.json")) {
      assertThat(find(METRIC, FOLDER.resolve(file)).map(MatchResult::group))
          .as(file)
          .isNotEmpty()
          .isSubsetOf(all);
    }
  }

  /** Most of them are served only in some trouble, so no scrape has them all. */
  @Test
  void theManagersCodeNamesEveryMetricOfItsPage() throws IOException {
    StringBuilder code = new StringBuilder();
    try (Stream<Path> files = Files.walk(Page.PROJECT.resolve("cluster/manager/src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        code.append(Files.readString(file));
      }
    }
    Pattern name = Pattern.compile("`ordinal_(\\w+?)(?:_total)?`");

    assertThat(find(name, METRICS.resolveSibling("manager-metrics.md")).map(each -> each.group(1)))
        .isNotEmpty()
        .allMatch(each -> code.indexOf('"' + each + '"') >= 0);
  }

  @Test
  void alertsFireInTroubleAndOnlyThen() throws Exception {
    Program.require("promtool", "ORDINAL_PROMETHEUS");
    assertThat(Program.run(0, Program.of(FOLDER, "promtool", "test", "rules", "alerts-test.yaml")))
        .contains("SUCCESS");
  }

  @Test
  void prometheusUnderstandsEveryQueryOfTheDashboard(@TempDir Path folder) throws Exception {
    Program.require("promtool", "ORDINAL_PROMETHEUS");
    JsonMapper json = JsonMapper.shared();
    List<Map<String, String>> rules =
        json.readTree(FOLDER.resolve("dashboard.json")).findValuesAsString("expr").stream()
            .map(query -> Map.of("record", "a", "expr", query.replace("$__rate_interval", "1m")))
            .toList();
    json.writeValue(
        folder.resolve("rules.yaml"),
        Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));
    String[] check = {"promtool", "check", "rules", "--lint=none", "rules.yaml"};
    assertThat(Program.run(0, Program.of(folder, check)))
        .contains("SUCCESS: %d rules found".formatted(rules.size()));
  }

  private static Stream<String> series(String name, String type) {
    return switch (type) {
      case "histogram" -> Stream.of(name + "_bucket", name + "_sum", name + "_count");
      case "summary" -> Stream.of(name + "_sum", name + "_count");
      default -> Stream.of(name);
    };
  }

  private static Stream<MatchResult> find(Pattern pattern, Path file) throws IOException {
    return pattern.matcher(Files.readString(file)).results();
  }
}
