package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Makes a release, and uses its folder as somebody would who has no sources. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
@Tag("long")
@Tag("heavy")
class ReleaseFolderIT {
  private static final String JAVA =
      """
      import dev.ordinal.client.*;
      import java.util.List;

      class Place {
        public static void main(String[] addresses) {
          try (OrdinalClient client = OrdinalClient.connect(List.of(addresses));
              Placer placer = client.placer(List.of(Key.of("node/")))) {
            Key task = Key.of("task/java");
            Amounts size = Amounts.of("cpu", 1);
            System.out.println(placer.place(PlacementRequest.of(task, Value.of(""), size)).join());
          }
        }
      }
      """;

  private static final String PYTHON =
      """
      from ordinal.store import Client, Task

      with Client() as client, client.placer("node/") as placer:
          print(placer.place(Task("task/python", "", {"cpu": 2})).result())
      """;

  private Path folder;
  private SourceCopy sources;
  private Path release;
  private String progress;
  private String version;

  @BeforeAll
  void release(@TempDir Path empty) throws Exception {
    Program.require("docker", "ORDINAL_DOCKER");
    LabScript.requireFolder("KUBELET_TOOLS", "ORDINAL_KUBERNETES");
    folder = empty;
    sources = SourceCopy.of(folder.resolve("sources"), ".");
    release = folder.resolve("release");
    progress = Program.run(0, sources.release(release));
    version = shell(release, "ls maven/dev/ordinal/ordinal-bom").strip();
  }

  @Test
  void itShowsItsProgressAndLeavesTheSourcesAlone() throws Exception {
    assertThat(progress).contains("[1/6]", "  consensus (", "[6/6]", "made in " + release);
    assertThat(shell(sources.folder(), "git status --short --ignored")).isEmpty();
  }

  @Test
  void itsReadmeNamesItsFiles() throws Exception {
    assertThat(shell(release, "grep -oE '[^ ]+[.]tar[.]gz' README.txt | xargs ls").lines())
        .hasSize(4);
    assertThat(release.resolve("README.txt")).content().doesNotContain("@");
  }

  @Test
  void itHasTheManualAndTheFilesThatItLinksTo() throws Exception {
    assertThat(shell(release, "tar -tzf ordinal-manual-*.tar.gz"))
        .contains("/docs/README.md", "/docs/reference/cli.md", "/docs/images/", "/examples/")
        .contains("/scheduler.proto", "/charts/ordinal/values.yaml", "/README-folder.txt")
        .containsPattern("/consensus/transcripts/.+[.]txt");
  }

  @Test
  void everyFileHasItsChecksum() throws Exception {
    assertThat(shell(release, "sha256sum --check SHA256SUMS").lines())
        .containsExactlyInAnyOrderElementsOf(
            shell(release, "find * -type f ! -name SHA256SUMS -printf '%p: OK\\n'")
                .lines()
                .toList())
        .anyMatch(line -> line.endsWith(".deb: OK"));
  }

  @Test
  void everyJavaArtifactHasItsSourcesAndJavadoc() throws Exception {
    List<String> jars = shell(release, "find maven -name '*.jar'").lines().toList();

    assertThat(jars)
        .filteredOn(jar -> jar.endsWith(version + ".jar"))
        .isNotEmpty()
        .allSatisfy(jar ->
            assertThat(jars)
                .contains(
                    jar.replace(".jar", "-sources.jar"), jar.replace(".jar", "-javadoc.jar")));
    assertThat(
            shell(
                release, "ls maven/*/*/ordinal-client/*/*.jar | xargs -n 1 $JAVA_HOME/bin/jar tf"))
        .contains("dev/ordinal/client/Placer.java", "dev/ordinal/client/Placer.html");
  }

  @Test
  void theSbomOfAnArchiveNamesExactlyItsLibraries() throws Exception {
    for (String name : List.of("ordinal-" + version, "ordinal-store-" + version)) {
      JsonNode sbom = JsonMapper.shared().readTree(release.resolve(name + ".cdx.json"));
      Stream<String> named =
          sbom.path("components").values().stream()
              .map(each -> each.path("name").asString())
              .distinct();
      Stream<String> packed =
          shell(
                  release,
                  "tar -tzf %s.tar.gz | grep -E '^[^/]+/(lib|kubernetes)/.*jar$'".formatted(name))
              .lines()
              .map(jar -> jar.replaceAll(".*/|(-\\d.*)?\\.jar$", ""))
              .distinct();

      assertThat(named).as(name).containsExactlyInAnyOrderElementsOf(packed.toList());
    }
  }

  @Test
  void theChartsAreComplete() throws Exception {
    String helm = "\"$KUBELET_TOOLS/bin/helm\" template a -n ordinal --set image=i ";
    String store =
        "ordinal-store-"
            + version
            + ".tgz --set start=new,cluster=3f0c8a52-7b1e-4c6d-9a34-5e2f1d0b8c77";

    assertThat(shell(release, helm + store)).contains("kind: StatefulSet");
    assertThat(shell(release, helm + "ordinal-webhook-*.tgz"))
        .contains("kind: ValidatingWebhookConfiguration");
  }

  @Test
  void theImageLoadsAndRunsJava() throws Exception {
    String script =
        """
        docker load --input "$0"
        trap 'docker rmi "$1"' EXIT
        docker run --rm --network none "$1" put --help
        """;
    String image = release.resolve("ordinal-image-" + version + ".tar.gz").toString();

    assertThat(
            Program.run(
                0,
                sources.command(
                    ".ci/with-engine", "sh", "-ec", script, image, "ordinal:" + version)))
        .contains("Usage: ordinal put");
  }

  @Test
  void aJavaAPythonAndAGoProgramEachPlaceATask() throws Exception {
    Go.require();
    String python = Python.recent();
    Path home = Files.createDirectory(folder.resolve("store"));
    shell(home, "tar -xzf ../release/ordinal-store-*.tar.gz --strip-components=1");
    Launcher launcher = new Launcher(List.of(home.resolve("ordinal").toString()), List.of());
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(home.resolve("data"), 1);
    try (LocalCluster store = LocalCluster.start(launcher, layout, false);
        OrdinalClient client = Store.connect(store.addresses())) {
      Key node = Key.of("node/n1");
      client.commit(Transaction.blind().createPool(node, Amounts.of("cpu", 8)).build()).orThrow();
      String connect = "export ORDINAL_ADDRESSES=" + store.addresses().getFirst() + "\n";

      assertThat(placeInJava(connect)).contains("placed task/java on node/n1");
      assertThat(placeInPython(connect, python)).contains("placed task/python on node/n1");
      assertThat(placeInGo(connect)).contains("placed task/go on node/n1");

      assertThat(client.snapshot().get(node).orElseThrow().pool().free("cpu")).isEqualTo(1);
    }
  }

  private String placeInJava(String connect) throws Exception {
    Path project = Files.createDirectory(folder.resolve("java"));
    Files.writeString(project.resolve("Place.java"), JAVA);
    Files.writeString(project.resolve("pom.xml"), pom());
    try (LocalRepository repository = new LocalRepository(folder.resolve("repository"))) {
      repository.maven(project, "dependency:copy-dependencies");
    }
    return shell(
        project,
        connect + "$JAVA_HOME/bin/java -cp 'target/dependency/*' Place.java $ORDINAL_ADDRESSES");
  }

  private String pom() {
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <groupId>example</groupId>
      <artifactId>place</artifactId>
      <version>1</version>
      <repositories>
        <repository><id>ordinal</id><url>%s</url></repository>
      </repositories>
      <dependencies>
        <dependency>
          <groupId>dev.ordinal</groupId>
          <artifactId>ordinal-client-shaded</artifactId>
          <version>%s</version>
        </dependency>
      </dependencies>
    </project>
    """
        .formatted(release.resolve("maven").toUri(), version);
  }

  /** The interpreter has the wheel's dependencies already, so pip needs no registry. */
  private String placeInPython(String connect, String python) throws Exception {
    Path project = Files.createDirectory(folder.resolve("python"));
    Files.writeString(project.resolve("place.py"), PYTHON);
    String script =
        """
        unset PYTHONPATH
        '%s' -m venv --system-site-packages --without-pip venv
        venv/bin/python -m pip install --no-index ../release/ordinal_client-*.whl
        venv/bin/python place.py
        """
            .formatted(python);
    return shell(project, connect + script);
  }

  /** The release is the only proxy. gRPC and protobuf come from the folder of Go's tools. */
  private String placeInGo(String connect) throws Exception {
    Path project = Files.createDirectory(folder.resolve("go"));
    String module =
        shell(release, "find go -name '*.mod' -exec sed -n 's/^module //p' {} +").strip();
    Files.writeString(project.resolve("main.go"), goProgram(module));
    String script =
        """
        export PATH="$GO_TOOLS/bin:$PATH" GOTOOLCHAIN=local GOWORK=off
        export GOFLAGS='-modcacherw -buildvcs=false'
        export GOMODCACHE="$PWD/../modules" GOPROXY='%s' GOSUMDB=off
        go mod init place
        cat "$GO_TOOLS/replacements" >>go.mod
        go get %s
        go run .
        """
            .formatted(release.resolve("go").toUri(), module);
    return shell(project, connect + script);
  }

  private static String goProgram(String module) {
    return """
    package main

    import (
      "context"
      "fmt"
      "log"

      "%s"
    )

    func main() {
      ctx := context.Background()
      client, err := ordinal.New()
      if err != nil {
        log.Fatal(err)
      }
      defer client.Close()
      placer, err := client.Placer(ctx, "node/")
      if err != nil {
        log.Fatal(err)
      }
      defer placer.Close()
      task := ordinal.Task{Key: "task/go", Size: ordinal.Amounts{"cpu": 4}}
      placed, err := placer.Place(ctx, task)
      if err != nil {
        log.Fatal(err)
      }
      fmt.Println("placed task/go on", placed.Machine)
    }
    """
        .formatted(module);
  }

  /** The second build is in another folder, at another time, and with other settings. */
  @Test
  void aSecondReleaseOfTheCommitHasTheSameJarsWheelAndGoModule() throws Exception {
    Path second = folder.resolve("second");
    shell(sources.folder(), "umask 077; TZ=Asia/Tokyo packaging/scripts/release ../second");

    assertThat(digests(second)).containsExactlyElementsOf(digests(release)).hasSizeGreaterThan(200);
  }

  /** Includes the jars inside the archives. */
  private List<String> digests(Path made) throws Exception {
    String script =
        """
        grep -E '[.](jar|whl|zip)$' SHA256SUMS
        for archive in ordinal-[0-9]*.tar.gz ordinal-{store,lab}-*.tar.gz; do
          tar -xzf "$archive" --wildcards '*.jar' --to-command 'echo "$(sha256sum) $TAR_FILENAME"'
        done
        """;
    return shell(made, script).lines().toList();
  }

  private String shell(Path in, String script) throws IOException, InterruptedException {
    return Program.run(0, sources.command("bash", "-ec", script).directory(in.toFile()));
  }
}
