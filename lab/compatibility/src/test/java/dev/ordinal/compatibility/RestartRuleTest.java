package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.server.wiring.ServerExit;
import dev.ordinal.testbed.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** systemd, Compose and Kubernetes restart a replica after the same exit codes. */
class RestartRuleTest {
  private static final List<Integer> CODES = List.of(3, 16, 70, 74, 75);
  private static final Map<String, Integer> SIGNALS =
      Map.of("SIGILL", 4, "SIGABRT", 6, "SIGBUS", 7, "SIGFPE", 8, "SIGKILL", 9, "SIGSEGV", 11);

  @TempDir private Path folder;

  @BeforeEach
  void install() throws IOException {
    Files.createDirectories(folder.resolve("config/launcher"));
    for (String script : List.of("supervise", "launcher/supervisor.sh")) {
      Files.copy(
          Page.PROJECT.resolve("packaging/scripts/" + script), folder.resolve("config/" + script));
    }
    Program.script(folder.resolve("ordinal"), "exit $1");
  }

  private static String read(String file) throws IOException {
    return Files.readString(Page.PROJECT.resolve(file));
  }

  @Test
  void systemdAndTheManualNameThem() throws IOException {
    String prefix = "RestartForceExitStatus=";
    assertThat(
            read("packaging/release/debian/ordinal@.service")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .flatMap(line -> Stream.of(line.substring(prefix.length()).split(" ", -1))))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(CODES.stream().map(String::valueOf), SIGNALS.keySet().stream()).toList());
    assertThat(read("docs/operate/restarts.md")).contains("codes 3, 16, 70, 74 and 75");
  }

  @Test
  void aContainerEndsAfterThemAndWaitsAfterAllOthers() throws Exception {
    assertThat(read("compose.yaml")).contains("/ordinal/config/supervise");
    assertThat(read("packaging/release/kubernetes/ordinal.yaml"))
        .contains("/ordinal/config/supervise");
    for (int signal : SIGNALS.values()) {
      assertThat(waits(128 + signal, 128 + signal, "")).isFalse();
    }
    for (ServerExit exit : ServerExit.values()) {
      assertThat(waits(exit.code(), exit.code(), ""))
          .as("after %s", exit)
          .isEqualTo(exit != ServerExit.OK && !CODES.contains(exit.code()));
    }
  }

  @Test
  void aNodeRestartsItsReplicaAfterThem() throws Exception {
    for (int signal : SIGNALS.values()) {
      assertNodeRestarts(128 + signal, true);
    }
    for (ServerExit exit : ServerExit.values()) {
      assertNodeRestarts(exit.code(), exit == ServerExit.OK || CODES.contains(exit.code()));
    }
  }

  @Test
  void aNodeNeverGivesUpWhileItsCertificateCannotBeRenewed() throws Exception {
    Program.run(0, endingTwice(ServerExit.USAGE.code(), false));
  }

  private void assertNodeRestarts(int code, boolean restarts) throws Exception {
    Program.run(restarts ? 0 : 1, endingTwice(code, true));
  }

  private ProcessBuilder endingTwice(int code, boolean renews) {
    String script = Page.PROJECT.resolve("packaging/scripts/launcher/node.sh").toString();
    String call = "mkdir -p run; . \"$0\"; restarts_replica $1 30 && restarts_replica $1 30";
    return Program.of(
        folder, "env", "ORDINAL_LAUNCHER=" + renews, "bash", "-c", call, script, "" + code);
  }

  @Test
  void aStoppedContainerEndsWithTheCodeOfItsReplica() throws Exception {
    Program.script(
        folder.resolve("ordinal"), "trap 'exit 74' TERM; kill $PPID; while sleep 0.1; do :; done");
    Program.run(74, Program.of(folder, "bash", "config/supervise"));
  }

  @Test
  void aRestartedContainerRemembersThatItsReplicaNeedsAPerson() throws Exception {
    assertThat(waits(74, 74, "halted")).isFalse();
    assertThat(waits(71, 71, "halted")).isTrue();
    assertThat(waits(0, 71, "halted")).isTrue();
  }

  /** Whether the container waits for a person, if its replica would end with {@code code}. */
  private boolean waits(int code, int containerCode, String haltFile) throws Exception {
    ProcessBuilder container = Program.of(folder, "bash", "config/supervise", "" + code);
    container.environment().put("ORDINAL_HALT_FILE", haltFile);
    Process running = container.start();
    try (BufferedReader said = running.inputReader()) {
      boolean waits = said.lines().anyMatch(line -> line.contains("needs a person"));
      if (waits) {
        running.toHandle().destroy();
      }
      assertThat(running.waitFor()).isEqualTo(containerCode);
      return waits;
    }
  }
}
