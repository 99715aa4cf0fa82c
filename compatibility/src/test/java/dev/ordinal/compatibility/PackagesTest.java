package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code mvn package} makes for people who install it. */
class PackagesTest {
  @TempDir private Path folder;

  @Test
  void theArchiveRunsFromAnyFolderThroughALinkAndWithoutHome() throws Exception {
    Path unpacked = Files.createDirectory(folder.resolve("an odd f\u00f6lder"));
    unpack(Program.built("ordinal-", ".tar.gz"), unpacked);
    Path link = folder.resolve("ordinal");
    Files.createSymbolicLink(link, unpacked.resolve("ordinal"));
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("data"), 1);
    Launcher launcher =
        new Launcher(List.of("env", "-i", "PATH=/usr/bin:/bin", link.toString()), List.of());
    try (LocalCluster cluster = LocalCluster.start(launcher, layout, false)) {
      String address = cluster.addresses().getFirst();
      Program.run(0, Program.of(folder, link.toString(), "put", "a", "1", "--addresses", address));
      assertThat(
              Program.run(
                  0, Program.of(folder, link.toString(), "get", "a", "--addresses", address)))
          .contains("a", "1");
    }
  }

  @Test
  void productionHasNothingOfTheLaboratory() throws Exception {
    assertThat(names(Program.built("ordinal-", ".tar.gz")))
        .contains("/runtime/bin/java", "/lib/ordinal-cli", "/native/librocksdbjni")
        .doesNotContain("chaos", "simulation", "testcontainers", "awaitility", "junit")
        .doesNotContain("config/lab", "ordinal-bench", "ordinal-experiment");
    assertThat(Files.readString(Page.PROJECT.resolve("ordinal"))).doesNotContain("ORDINAL_PATCH");
    assertThat(names(Program.built("ordinal-lab-", ".tar.gz")))
        .contains("config/lab", "/lab/ordinal-chaos-tests", "/lab/ordinal-simulation")
        .doesNotContain("/lib/", "/runtime/");
  }

  @Test
  @Tag("long")
  void theLaboratoryMeasuresEveryRowAndComparesSystems() throws Exception {
    unpack(Program.built("ordinal-", ".tar.gz"), folder);
    String lab = Program.built("ordinal-lab-", ".tar.gz").toString();
    Program.run(0, Program.of(folder, "tar", "-xzf", lab, "--strip-components=1"));

    JsonNode alone = compare("--systems ordinal");
    assertThat(alone.path("results").values())
        .allMatch(result -> result.at("/rate/median").asDouble() > 0)
        .extracting(result -> result.path("row").asString())
        .containsExactlyElementsOf(Arrays.stream(BenchRow.values()).map(BenchRow::id).toList());
    assertThat(alone.at("/endings/ordinal/findings/restartSeconds").isNumber()).isTrue();

    JsonNode both = compare("--systems ordinal,zookeeper --rows put");
    assertThat(both.at("/ratios/0/other").asString()).isEqualTo("zookeeper");
    assertThat(both.at("/endings/zookeeper/residentBytesMax").asLong()).isPositive();
  }

  private JsonNode compare(String options) throws IOException, InterruptedException {
    String command =
        "./ordinal bench compare --replicas 1 --keys 1000 --warm-up 0 --windows 2 --seconds 1"
            + " --json %s >report.json".formatted(options);
    Program.run(0, Program.of(folder, "bash", "-c", command));
    return JsonMapper.shared().readTree(folder.resolve("report.json"));
  }

  @Test
  void theKubernetesManifestsAreValid() throws Exception {
    Program.require("npm", "ORDINAL_NODE");
    Path manifests = Page.PROJECT.resolve("release").resolve("kubernetes");
    for (String file : List.of("package.json", "validate.mjs", "ordinal.yaml", "tls.yaml")) {
      Files.copy(manifests.resolve(file), folder.resolve(file));
    }
    Program.installNodeModules(folder);
    assertThat(Program.run(0, Program.of(folder, "node", "validate.mjs", "ordinal.yaml")))
        .contains("StatefulSet ordinal is valid", "PodDisruptionBudget ordinal is valid");
    assertThat(Program.run(0, Program.of(folder, "node", "validate.mjs", "tls.yaml")))
        .contains("ConfigMap ordinal-tls is valid");
  }

  private String names(Path archive) throws IOException, InterruptedException {
    return Program.run(0, Program.of(folder, "tar", "-tzf", archive.toString()));
  }

  private void unpack(Path archive, Path into) throws IOException, InterruptedException {
    String[] words = {"tar", "-xzf", archive.toString(), "-C", into.toString()};
    Program.run(0, Program.of(folder, words));
    try (var inside = Files.list(into)) {
      Path made = inside.findFirst().orElseThrow();
      Program.run(0, Program.of(into, "bash", "-c", "mv \"$0\"/* .", made.toString()));
    }
  }
}
