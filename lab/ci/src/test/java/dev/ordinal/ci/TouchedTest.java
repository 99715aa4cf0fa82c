package dev.ordinal.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/touched} chooses the tests of {@code .ci/run --since}. */
class TouchedTest {
  private static final Path PROJECT = Path.of("..", "..").toAbsolutePath();
  private static final String STORE_IT = "store/src/test/java/StoreIT.java";

  private record Result(int code, List<String> lines, String errors) {}

  @TempDir Path repository;
  @TempDir Path scratch;

  @BeforeEach
  void commitAProject() throws Exception {
    write(
        ".ci/campaigns",
        """
        # a comment | docs
        *       | pom.xml
        chaos   faults | store client
        manual  tutorials | docs
        +store  | proto
        """);
    write("client/Client.java", "class Client {}");
    write("docs/start.txt", "Start");
    write(STORE_IT, "");
    git("init");
    commit();
  }

  @Test
  void committedChangedAndNewFilesCount() throws Exception {
    write("docs/start.txt", "Begin");
    assertThat(touched("HEAD").lines).containsExactly(".=manual");

    commit();
    write("client/New.java", "");
    Result result = touched("HEAD~");

    assertThat(result.lines).containsExactly(".=chaos", ".=manual");
    assertThat(result.errors).contains("campaign chaos: client/New.java changed");
  }

  @Test
  void aMovedFileCountsAtBothPlaces() throws Exception {
    git("mv", "client/Client.java", "docs/Client.java");
    assertThat(touched("HEAD").lines).containsExactly(".=chaos", ".=manual");
  }

  @Test
  void aChangedModuleAddsItsClassesWithoutACampaign() throws Exception {
    write("store/src/main/java/Store.java", "");
    assertThat(touched("HEAD").lines).containsExactly(".=chaos", "store=!(chaos|manual)");
  }

  @Test
  void aTestClassTouchesOnlyItself() throws Exception {
    write(STORE_IT, "class StoreIT {}");
    write("store/src/test/java/StoreTest.java", "");
    assertThat(touched("HEAD").lines).containsExactly(STORE_IT + "=any() | none()");
  }

  @Test
  void aChangeOfWhatAModuleTestsAddsItsClassesWithoutACampaign() throws Exception {
    write("proto/store.proto", "");
    assertThat(touched("HEAD").lines).containsExactly("store=!(chaos|manual)");
  }

  @Test
  void aFixtureOrABaseClassTouchesAllClassesOfItsModule() throws Exception {
    write(STORE_IT, "class StoreIT extends BaseTest {}");
    commit();
    for (String shared : List.of("Fixture", "BaseTest")) {
      write("store/src/test/java/" + shared + ".java", "");
      assertThat(touched("HEAD").lines).containsExactly(".=chaos", "store=any() | none()");
      commit();
    }
  }

  @Test
  void aCommonPathTouchesEverything() throws Exception {
    write("pom.xml", "");
    assertThat(touched("HEAD").lines)
        .containsExactly(".=chaos", ".=manual", "store=!(chaos|manual)");
  }

  @Test
  void aPathThatOnlyBeginsAlikeTouchesNothing() throws Exception {
    write("store-embedded/pom.xml", "");
    assertThat(touched("HEAD")).isEqualTo(new Result(0, List.of(), ""));
  }

  @Test
  void anUnknownCommitIsRefused() throws Exception {
    Result result = touched("yesterday");
    assertThat(result.code).isEqualTo(2);
    assertThat(result.errors).contains("'yesterday' is no commit");
  }

  @Test
  void everyPathOfTheRealCampaignsExists() throws IOException {
    assertThat(
            Files.readAllLines(PROJECT.resolve(".ci/campaigns")).stream()
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> Stream.of(line.substring(line.indexOf("| ") + 2).split(" ", -1))))
        .isNotEmpty()
        .allSatisfy(path -> assertThat(PROJECT.resolve(path)).exists());
  }

  private void write(String name, String text) throws IOException {
    Path file = repository.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void commit() throws Exception {
    git("add", ".");
    git("-c", "user.name=Test", "-c", "user.email=test@localhost", "commit", "-m", "change");
  }

  private void git(String... args) throws Exception {
    Result result = run(Stream.concat(Stream.of("git"), Stream.of(args)).toList());
    assertThat(result.code).as(result.errors).isZero();
  }

  private Result touched(String commit) throws Exception {
    return run(List.of(PROJECT.resolve(".ci/touched").toString(), commit));
  }

  private Result run(List<String> command) throws Exception {
    Path errors = scratch.resolve("errors");
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(repository.toFile()).redirectError(errors.toFile());
    // The user's settings, or the variables of a Git hook, must not reach this repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    builder.environment().put("GIT_CONFIG_NOSYSTEM", "1");
    Process process = builder.start();
    List<String> lines =
        new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();
    return new Result(process.waitFor(), lines, Files.readString(errors));
  }
}
