package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.batch.BatchMain;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.ManagerMain;
import dev.ordinal.node.enrol.ProfileFolder;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the archive load little, on a server with TLS and profiles. */
@Tag("packages")
class QuickCommandsIT {
  @TempDir static Path folder;
  private static LoopbackServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new LoopbackServer(folder);
    var _ = server.start("--no-tokens");
    server.run("./ordinal node profile create member --team lab --out member");
    await()
        .ignoreExceptions()
        .untilAsserted(() -> server.run(". member/env; ./ordinal batch list"));
  }

  @AfterAll
  static void stop() throws Exception {
    server.stop();
  }

  /** Returns the JVM's line for each class that the script's command loads. */
  private static List<String> classes(String options, String script) throws Exception {
    server.run(
        "export ORDINAL_JAVA_OPTS='-Xlog:class+load:classes:none:filecount=0 %s'; %s"
            .formatted(options, script));
    return Files.readAllLines(folder.resolve("classes"));
  }

  /** The JVM would load all classes of a cache at its start, so this runs without one. */
  @ParameterizedTest
  @ValueSource(
      strings = {"batch submit job --image none -- true", "batch list", "cluster instances"})
  void theThinClientLoadsFewClasses(String command) throws Exception {
    List<String> loaded = classes("-XX:AOTMode=off", ". member/env; ./ordinal " + command);

    assertThat(loaded.size()).isBetween(500, 3_000);
    assertThat(loaded)
        .filteredOn(name ->
            name.matches(
                "(picocli|io.grpc|io.netty|tools.jackson.databind|dev.ordinal.engine)\\..*"))
        .hasSizeLessThan(10);
  }

  /** One class that the cache lacks makes the JVM open most jars. */
  @ParameterizedTest
  @ValueSource(strings = {"batch list", "cluster instances"})
  void theThinClientReadsNoClassFromAJar(String command) throws Exception {
    assertThat(classes("", ". member/env; ./ordinal " + command))
        .hasSizeLessThan(4_000)
        .noneMatch(line -> line.contains(" source: file:"));
  }

  /** Java starts Bouncy Castle if the runtime lists a security provider that it lacks. */
  @ParameterizedTest
  @ValueSource(strings = {"put a b", "batch list", "cluster instances"})
  void theCacheHasNearlyAllClassesOfACommand(String command) throws Exception {
    List<String> loaded = classes("", "./ordinal " + command);

    assertThat(loaded).filteredOn(line -> line.contains("bouncycastle.jce")).isEmpty();
    assertThat(loaded)
        .filteredOn(line -> line.matches(".* source: (file|jrt):.*"))
        .hasSizeLessThan(300);
  }

  @ParameterizedTest
  @ValueSource(strings = {"batch list", "cluster instances"})
  void theRightsOfTheProfileHold(String command) throws Exception {
    assertThat(server.run(". member/env; ./ordinal " + command + " --cluster other || echo $?"))
        .contains("member may not")
        .endsWith("\n1");
  }

  @Test
  void theThinClientRefusesAManagerOfAnotherAuthority() throws Exception {
    assertThat(server.run(". member/env; ORDINAL_TLS_CA=system ./ordinal batch list || echo $?"))
        .contains("no manager answers")
        .endsWith("\n3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"get a", "batch list"})
  void aKeyWithoutItsCertificateIsAUsageError(String command) throws Exception {
    String variables = "unset AWS_CA_BUNDLE ORDINAL_TLS_CERT; ORDINAL_TLS_KEY=key.pem";

    assertThat(
            server.run(
                ". node/admin/env; %s ./ordinal %s || echo $?".formatted(variables, command)))
        .contains("tls-cert is missing")
        .endsWith("\n2");
  }

  private static String released(Class<?> main) throws IOException {
    return PlainJvm.launcher(Release.last().classPath(), main).words().stream()
        .map(ProfileFolder::quoted)
        .collect(Collectors.joining(" "));
  }

  @Test
  void theReleasedCommandWorksWithThisManager() throws Exception {
    assertThat(
            server.run(
                ". member/env; " + released(BatchMain.class) + " submit old --image none -- true"))
        .contains("submitted old");
  }

  @Test
  void thisCommandWorksWithAReleasedManager() throws Exception {
    String address = "127.0.0.1:" + Ports.free(1).getFirst();
    Path log = folder.resolve("manager.log");
    String certificate = new NodeFolder(folder.resolve("node")).certificate().toString();
    String start =
        ". node/admin/env; exec %s --listen %s --tls-cert %s"
            .formatted(released(ManagerMain.class), address, ProfileFolder.quoted(certificate));
    Process manager = Program.of(folder, "bash", "-c", start).redirectOutput(log.toFile()).start();
    try {
      await().until(() -> Files.readString(log).contains("ready at") || !manager.isAlive());
      String script =
          """
          . member/env; AWS_ENDPOINT_URL=https://%s
          echo '{"name": "new", "image": "none", "command": ["true"]}' |
            ./ordinal batch submit-file -
          ./ordinal cluster instances
          """
              .formatted(address);

      assertThat(server.run(script)).contains("submitted 1 job", "free CPU");
    } finally {
      manager.destroyForcibly().waitFor();
    }
  }
}
