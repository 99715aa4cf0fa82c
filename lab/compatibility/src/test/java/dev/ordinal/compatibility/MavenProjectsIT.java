package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Http;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other people's projects build with the client from the repository that we hand out, and run. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("packages")
class MavenProjectsIT {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  private static final String PROGRAM =
      """
      import dev.ordinal.client.*;
      import java.time.Duration;
      import java.util.List;

      class Hello {
        public static void main(String[] addresses) {
          Duration patience = Duration.ofMinutes(2);
          try (OrdinalClient client = OrdinalClient.builder(List.of(addresses))
              .commitTimeout(patience).readTimeout(patience).build()) {
            Key key = Key.of("greeting");
            client.commit(Transaction.blind().put(key, Value.of("hello")).build()).orThrow();
            System.out.println("the store says " + client.snapshot().get(key).get().value().text());
          }
        }
      }
      """;

  private Path folder;
  private LocalCluster store;
  private LocalRepository repository;

  @BeforeAll
  void start(@TempDir Path empty) throws Exception {
    folder = empty;
    repository = new LocalRepository(folder.resolve("repository"));
    copy(Archive.product().resolveSibling("maven/dev/ordinal"), repository.ours(), Set.of());
    store =
        LocalCluster.start(
            Ordinal.launcher(), LocalCluster.Layout.onFreePorts(folder.resolve("data"), 1), false);
  }

  @AfterAll
  void stop() throws IOException {
    store.close();
    repository.close();
  }

  @Test
  void aPlainProjectNeedsTheDependencyOfThePageAndNothingElse() throws Exception {
    Path project = Files.createDirectories(folder.resolve("plain"));
    String dependency =
        Page.read(Page.PROJECT.resolve("docs/develop/java.md")).blocks().stream()
            .filter(block -> block.language().equals("xml"))
            .findFirst()
            .orElseThrow()
            .text();
    Files.writeString(project.resolve("pom.xml"), pom(dependency));
    Path sources = Files.createDirectories(project.resolve("src/main/java"));
    Files.writeString(sources.resolve("Hello.java"), PROGRAM);
    repository.maven(project, "compile", "dependency:copy-dependencies");
    assertThat(
            Program.run(
                0,
                Program.of(
                    project,
                    JAVA.toString(),
                    QUICK_START,
                    "-cp",
                    "target/classes:target/dependency/*",
                    "Hello",
                    store.addresses().getFirst())))
        .contains("the store says hello");
  }

  @ParameterizedTest
  @CsvSource({
    "ordinal-scheduler-kit, dev.ordinal.kit.Policy",
    "ordinal-cluster, dev.ordinal.manager.logs.LogReader"
  })
  void aReleasedArtifactHasItsDocumentedClasses(String artifact, String type) throws Exception {
    Path project = Files.createDirectories(folder.resolve(artifact));
    String version;
    try (Stream<Path> versions = Files.list(repository.ours().resolve("ordinal-bom"))) {
      version = versions.findFirst().orElseThrow().getFileName().toString();
    }
    String dependency =
        """
        <dependency>
          <groupId>dev.ordinal</groupId>
          <artifactId>%s</artifactId>
          <version>%s</version>
        </dependency>
        """
            .formatted(artifact, version);
    Files.writeString(project.resolve("pom.xml"), pom(dependency));
    repository.maven(project, "dependency:copy-dependencies");
    Path policy =
        Files.writeString(
            project.resolve("Idle.java"),
            PROGRAM.replace("class Hello {", "class Hello { " + type + " used;"));
    String address = store.addresses().getFirst();
    String[] java = {
      JAVA.toString(), QUICK_START, "-cp", "target/dependency/*", policy.toString(), address
    };
    assertThat(Program.run(0, Program.of(project, java))).contains("the store says hello");
  }

  @Test
  @Tag("long")
  void aSpringBootApplicationCountsItsVisitsInTheStore() throws Exception {
    Path project = folder.resolve("spring-boot");
    copy(Page.PROJECT.resolve("examples/spring-boot"), project, Set.of("target"));
    repository.maven(project, "package");
    int port = Ports.free(1).getFirst();
    Process application =
        Program.of(
                project,
                JAVA.toString(),
                QUICK_START,
                "-jar",
                "target/spring-boot-1.jar",
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--ordinal.addresses=" + store.addresses().getFirst())
            .start();
    try (BufferedReader said = application.inputReader()) {
      assertThat(said.lines().anyMatch(line -> line.contains("Started Visits"))).isTrue();
      String visit = "http://127.0.0.1:%d/visit".formatted(port);
      assertThat(Http.get(visit)).startsWith("visit 1, token ");
      assertThat(Http.get(visit)).startsWith("visit 2, token ");
    } finally {
      application.destroy();
      application.waitFor();
    }
  }

  @Test
  void theTutorialLeadsToATestedAndComparedScheduler(@TempDir Path empty) throws Exception {
    for (String file : List.of("nodes.csv", "pods.csv")) {
      Files.copy(Page.PROJECT.resolve("examples/replay").resolve(file), empty.resolve(file));
    }
    try (Reader reader = new Reader(empty, TutorialPorts.reserve())) {
      reader.export(repository.variables());
      reader.follow(Page.read(TutorialsIT.WITH_MAVEN).text());
    }
    assertThat(empty.resolve("replay.html")).content().contains("SmallestFirst");
  }

  @Test
  @Tag("long")
  void theTestKitRunsBesideSpringBoot4() throws Exception {
    testSpringScheduler("boot-4", UnaryOperator.identity());
  }

  @Test
  @Tag("long")
  void theTestKitRunsBesideSpringBoot3WithThePropertiesOfThePage() throws Exception {
    String properties =
        Page.read(Page.PROJECT.resolve("docs/develop/testing.md")).blocks().getLast().text();
    testSpringScheduler(
        "boot-3",
        pom ->
            pom.replaceFirst("<version>4[^<]+", "<version>3.5.16")
                .replace("<properties>", properties.replace("</properties>", "")));
  }

  private void testSpringScheduler(String name, UnaryOperator<String> change) throws Exception {
    Path project = folder.resolve(name);
    copy(Page.PROJECT.resolve("examples/spring-scheduler"), project, Set.of("target"));
    Path pom = project.resolve("pom.xml");
    Files.writeString(pom, change.apply(Files.readString(pom)));
    repository.maven(project, "test", "-DfailIfNoTests");
  }

  private static String pom(String dependency) {
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <groupId>example</groupId>
      <artifactId>plain</artifactId>
      <version>1</version>
      <properties>
        <maven.compiler.source>25</maven.compiler.source>
        <maven.compiler.target>25</maven.compiler.target>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
      </properties>
      <dependencies>%s</dependencies>
    </project>
    """
        .formatted(dependency);
  }

  private static void copy(Path from, Path into, Set<String> without) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Path name = from.relativize(each);
        if (!without.contains(name.getName(0).toString())) {
          Files.copy(each, into.resolve(name.toString()));
        }
      }
    }
  }
}
