package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code mvn package -Ppackages} makes for people who install it. */
@Tag("packages")
class PackagesIT {
  @TempDir private Path folder;

  @Test
  void theArchiveRunsFromAnyFolderThroughALinkAndWithoutHome() throws Exception {
    Path unpacked = Files.createDirectory(folder.resolve("an odd f\u00f6lder"));
    unpack(Archive.product(), unpacked);
    Path link = folder.resolve("ordinal");
    Files.createSymbolicLink(link, unpacked.resolve("ordinal"));
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("data"), 1);
    Launcher launcher =
        new Launcher(List.of("env", "-i", "PATH=/usr/bin:/bin", link.toString()), List.of());
    try (LocalCluster cluster = LocalCluster.start(launcher, layout, false)) {
      String store = "--addresses=" + cluster.addresses().getFirst();
      Program.run(0, Program.of(folder, link.toString(), "put", "a", "1", store, "--timeout=120"));
      assertThat(
              Program.run(
                  0, Program.of(folder, link.toString(), "get", "a", store, "--timeout=120")))
          .contains("a", "1");
    }
  }

  @Test
  void aSmallReplicaLivesThroughTheLargestValuesAndSaysWhenItIsReady() throws Exception {
    String ordinal = Ordinal.script().toString();
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("data"), 1);
    ProcessBuilder ready = Program.of(folder, ordinal, "ready", "--config", "1.conf");
    try (LocalCluster cluster =
            LocalCluster.start(new Launcher(List.of(ordinal), List.of()), layout, false);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      byte[] bytes = new byte[1 << 20];
      new Random(1).nextBytes(bytes);
      for (int round = 0; round < 20; round++) {
        IntStream.range(4 * round, 4 * round + 4)
            .mapToObj(key -> Transaction.blind().put(Key.of("k" + key), Value.of(bytes)).build())
            .map(client::commitAsync)
            .toList()
            .forEach(outcome -> outcome.join().orThrow());
      }
      Files.writeString(
          folder.resolve("1.conf"),
          "dir=%s\nnode=1\nlisten-metrics=%s"
              .formatted(cluster.directory(1), cluster.metricsAddress(1)));
      await()
          .untilAsserted(
              () -> assertThat(Program.run(0, ready)).isEqualTo("ready; node 1 leads\n"));
    }
    assertThat(Program.run(1, ready)).startsWith("no answer from ");
  }

  @Test
  void aLeaderHandsOverWhenItIsAskedToStop() throws Exception {
    Launcher launcher = new Launcher(List.of(Ordinal.script().toString()), List.of());
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("data"), 3);
    try (LocalCluster cluster = LocalCluster.start(launcher, layout, false);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      MemberList members =
          await()
              .ignoreExceptions()
              .until(
                  client.admin().membership()::list,
                  list -> list.members().stream().allMatch(PackagesIT::isReady));
      ReplicaProcess leader = cluster.replica(members.leader());

      leader.stop();

      assertThat(leader.output()).content().contains("has taken over the leadership", "stopped");
      assertThat(client.admin().membership().list().leader()).isNotIn(0, leader.node());
    }
  }

  private static boolean isReady(MemberList.Member member) {
    return member.progress() != null && member.progress().ready();
  }

  @Test
  void aLargeReplicaRefusesASmallHeap() throws Exception {
    Ordinal.linkInto(folder);
    Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("profile"), "large");
    String command = "JAVA_TOOL_OPTIONS=-Xmx128m ./ordinal server --dir data --node 1";
    assertThat(Program.run(2, Program.of(folder, "bash", "-c", command)))
        .contains("this JVM has 128 MiB; set ORDINAL_JAVA_OPTS=-Xmx1008m");
  }

  @Test
  void theDebianPackageInstallsNothingIntoLib() throws Exception {
    Program.require("dpkg-deb", "ORDINAL_DPKG");
    String deb = Archive.debianPackage().toString();
    assertThat(Program.run(0, Program.of(folder, "dpkg-deb", "--contents", deb)))
        .contains(" ./usr/lib/systemd/system/ordinal@.service")
        .contains(" ./usr/lib/systemd/system/ordinal-node.service")
        .contains(" ./usr/lib/systemd/system/ordinal-backup@.service")
        .doesNotContain(" ./lib/");
  }

  @Test
  void theShadedClientHasClassesOfNoForeignPackage() throws Exception {
    try (Stream<Path> files = Files.walk(repository().resolve("ordinal-client-shaded"))) {
      Path shaded =
          files
              .filter(file -> file.toString().matches(".*(?<!-sources|-javadoc)\\.jar"))
              .findFirst()
              .orElseThrow();
      try (ZipFile jar = new ZipFile(shaded.toFile())) {
        assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class")))
            .isNotEmpty()
            .allMatch(name -> name.startsWith("dev/ordinal/"));
      }
    }
  }

  /** CI builds it twice. The shade plugin keeps its input as {@code original-*.jar}. */
  @Test
  void aRebuiltShadedClientTakesNoClassFromTheFormerBuild() throws Exception {
    try (Stream<Path> files = Files.list(Page.PROJECT.resolve("packaging/client-shaded/target"))) {
      Path input =
          files
              .filter(file -> file.getFileName().toString().startsWith("original-"))
              .max(Path::compareTo)
              .orElseThrow();
      try (ZipFile jar = new ZipFile(input.toFile())) {
        assertThat(jar.stream().map(ZipEntry::getName)).noneMatch(name -> name.endsWith(".class"));
      }
    }
  }

  @Test
  void everyFileOfTheMavenRepositoryHasItsChecksum() throws Exception {
    try (Stream<Path> files = Files.walk(repository())) {
      assertThat(files.filter(file -> file.toString().matches(".*\\.(jar|pom)")))
          .isNotEmpty()
          .allSatisfy(file ->
              assertThat(file)
                  .hasDigest("SHA-1", Files.readString(Path.of(file + ".sha1")).strip())
                  .hasDigest("MD5", Files.readString(Path.of(file + ".md5")).strip()));
    }
  }

  @Test
  void everyArtifactHasTheMetadataThatMavenCentralRequires() throws Exception {
    try (Stream<Path> files = Files.walk(repository())) {
      for (Path pom : files.filter(file -> file.toString().endsWith(".pom")).toList()) {
        assertThat(Files.readString(pom))
            .contains("<name>", "<description>")
            .containsAnyOf("<licenses>", "<parent>");
      }
    }
  }

  private static Path repository() throws IOException {
    return Archive.product().resolveSibling("maven/dev/ordinal");
  }

  @Test
  void productionHasNothingOfTheLaboratory() throws Exception {
    assertThat(names(Archive.product()))
        .contains("/runtime/bin/java", "/lib/ordinal-cli", "/native/librocksdbjni")
        .contains("/native/libnetty_tcnative")
        .containsPattern("/python/ordinal_client-\\S+\\.whl")
        .doesNotContain("chaos", "simulation", "testcontainers", "awaitility", "junit")
        .contains("config/launcher/jvm.sh", "config/jvm/replica.args")
        .contains("/kubernetes/kubernetes-client-")
        .contains("/Dockerfile", "config/supervise", "charts/ordinal/templates/_helpers.tpl")
        .contains("charts/ordinal-webhook/alerts.yaml")
        .doesNotContain("/lib/kubernetes-")
        .doesNotContain("config/lab", "ordinal-bench", "ordinal-experiment");
    assertThat(Files.readString(Page.PROJECT.resolve("ordinal"))).doesNotContain("ORDINAL_PATCH");
    assertThat(names(Archive.lab()))
        .contains("config/lab", "/lab/ordinal-chaos-tests", "/lab/ordinal-simulation")
        .doesNotContain("/lib/", "/runtime/");
  }

  @Test
  @Tag("long")
  void theLaboratoryMeasuresEveryRowAndFindsTheOtherSystems() throws Exception {
    Ordinal.linkInto(folder);

    // The rows with millions of keys run the same code as those with 100,000, and so do the
    // others that run only if they are named.
    List<String> rows =
        Arrays.stream(BenchRow.values())
            .filter(BenchRow::isDefault)
            .map(BenchRow::id)
            .filter(id -> !id.endsWith("m"))
            .toList();
    JsonNode alone =
        compare("--systems ordinal --connections 1 --batches 8 --rows " + String.join(",", rows));
    assertThat(alone.path("results").values())
        .allMatch(result -> result.at("/rate/median").asDouble() > 0)
        .extracting(result -> result.path("row").asString())
        .containsExactlyElementsOf(rows);
    assertThat(alone.at("/endings/ordinal/findings/restartSeconds").isNumber()).isTrue();

    // This system comes from the folder of the other systems, and needs no outside program.
    JsonNode other = compare("--systems ordinal-etcd --rows put");
    assertThat(other.at("/results/0/rate/median").asDouble()).isPositive();
  }

  private JsonNode compare(String options) throws IOException, InterruptedException {
    String command =
        "./ordinal bench compare --replicas 1 --keys 1000 --warm-up 0 --windows 1 --seconds 1"
            + " --row-warm-up 0 --trial-seconds 1 --json %s >report.json".formatted(options)
            + " || { cat report.json; exit 1; }";
    Program.run(0, Program.of(folder, "bash", "-c", command));
    return JsonMapper.shared().readTree(folder.resolve("report.json"));
  }

  @Test
  void theKubernetesManifestsAreValid() throws Exception {
    Program.require("npm", "ORDINAL_NODE");
    Path manifests = Page.PROJECT.resolve("packaging/release").resolve("kubernetes");
    for (String file :
        List.of("package.json", "validate.mjs", "ordinal.yaml", "tls.yaml", "backup.yaml")) {
      Files.copy(manifests.resolve(file), folder.resolve(file));
    }
    Program.installNodeModules(folder);
    assertThat(Program.run(0, Program.of(folder, "node", "validate.mjs", "ordinal.yaml")))
        .contains("StatefulSet ordinal is valid", "PodDisruptionBudget ordinal is valid");
    assertThat(Program.run(0, Program.of(folder, "node", "validate.mjs", "backup.yaml")))
        .contains("Deployment ordinal-backup is valid");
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
