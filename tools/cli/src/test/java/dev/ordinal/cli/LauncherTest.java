package dev.ordinal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code ordinal}, with a Java that only says how it was started. */
class LauncherTest {
  private static final Path SCRIPT = Path.of("..", "..", "ordinal").toAbsolutePath().normalize();

  @TempDir private Path java;

  @BeforeEach
  void makeJava() throws IOException {
    Files.createDirectory(java.resolve("bin"));
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
    for (String program : new String[] {"java", "javac"}) {
      Path file = java.resolve("bin").resolve(program);
      Files.writeString(
          file, "#!/bin/sh\nfor last; do :; done\necho \"$last in ${LC_ALL:-$LANG}\"\n");
      assertThat(file.toFile().setExecutable(true)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "LC_ALL=C", "LC_ALL=POSIX", "LANG=C", "LC_ALL=no_SUCH.locale"})
  void withoutALocaleWordsAreHandedOnInUtf8(String locale) throws Exception {
    assertThat(run("get $'Z\\xc3\\xbcrich'", locale)).endsWith("Zürich in C.UTF-8\n0");
  }

  @Test
  void aLocaleForUtf8IsKept() throws Exception {
    assertThat(run("get k", "LANG=C.utf8")).isEqualTo("k in C.utf8\n0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--version", "-V"})
  void theVersionNeedsNoJava(String word) throws Exception {
    assertThat(run(word, "JAVA25_HOME=/nowhere"))
        .matches("ordinal \\d+\\.\\d+\\.\\d+(-SNAPSHOT)?( \\([0-9a-f]{8,}\\))?\n0");
  }

  @Test
  void replicasButNoSchedulersAreCompiledByWhatTheTrainingTaught() throws Exception {
    Files.writeString(
        java.resolve("bin/java"), "#!/bin/sh\necho \"$* brief=${ORDINAL_BRIEF:-no}\"\n");

    assertThat(run("server", ""))
        .contains("-XX:Tier2ProfileDelayFactor=1")
        .doesNotContain("-XX:-AOTReplayTraining", "TieredStopAtLevel");
    assertThat(run("batch", "")).contains("-XX:-AOTReplayTraining");
    assertThat(run("up", "")).contains("brief=no");
    assertThat(run("demo", "")).contains("brief=1");
    assertThat(run("server", "ORDINAL_BRIEF=1")).doesNotContain("ProfileDelayFactor");
  }

  @Test
  void aSubmissionStartsAsACommandAndTheSchedulerAsAServer() throws Exception {
    Files.writeString(java.resolve("bin/java"), "#!/bin/sh\necho \"$*\"\n");

    assertThat(run("batch submit", "")).contains("TieredStopAtLevel=1", "BatchMain batch submit");
    assertThat(run("batch run", "")).doesNotContain("TieredStopAtLevel", "slf4j");
  }

  @Test
  void optionsMayStandBeforeTheVerbThatChoosesTheProgram() throws Exception {
    assertThat(run("--json --addresses h:1 cluster explain d", "")).isEqualTo("d in C.UTF-8\n0");
    assertThat(run("--addresses h:1 get", "")).isEqualTo("h:1 in C.UTF-8\n0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\\xfc", "\\xc3", "\\xed\\xa0\\x80", "\\xc0\\xaf", "\\xf5\\x80\\x80\\x80"})
  void bytesThatAreNotUtf8AreRefused(String bytes) throws Exception {
    assertThat(run("put k $'Z" + bytes + "'", "LC_ALL=C"))
        .startsWith("ordinal: the word $'Z\\")
        .endsWith("is not UTF-8\n2");
  }

  /** What the script prints, and its exit code. Nothing is set but what {@code variable} says. */
  private String run(String words, String variable) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", "\"$ORDINAL\" " + words + "; printf $?");
    Map<String, String> environment = builder.environment();
    String path = environment.get("PATH");
    environment.clear();
    environment.putAll(
        Map.of(
            "PATH",
            path,
            "ORDINAL",
            SCRIPT.toString(),
            "ORDINAL_BUILT",
            "1",
            "JAVA25_HOME",
            java.toString()));
    if (!variable.isEmpty()) {
      int sign = variable.indexOf('=');
      environment.put(variable.substring(0, sign), variable.substring(sign + 1));
    }
    Process process = builder.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return said;
  }
}
