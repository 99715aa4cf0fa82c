package dev.ordinal.agent;

import static dev.ordinal.agent.testing.OneInstance.finish;
import static dev.ordinal.agent.testing.OneInstance.shell;
import static dev.ordinal.agent.testing.OneInstance.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.agent.testing.OneInstance.Result;
import dev.ordinal.manager.exec.ExecSession;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.TerminalSize;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** What a command in a container does in every runtime. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ExecContract {
  /** The containers of {@link #task}, given their image. */
  static final String CONTAINERS =
      """
      [{'name': 'app', 'image': '%1$s', 'memory': 64, 'command': ['sleep', '600'],
        'workingDirectory': '/bin', 'portMappings': [{'containerPort': 80}],
        'environment': [{'name': 'WHO', 'value': 'app'}, {'name': 'odd.name', 'value': 'kept'}]},
       {'name': 'side', 'image': '%1$s', 'memory': 64, 'command': ['sleep', '600'],
        'essential': false, 'environment': [{'name': 'WHO', 'value': 'side'}]}]
      """;

  abstract OneInstance cluster();

  /** A running task with the {@link #CONTAINERS}. */
  abstract String task();

  private ExecRequest onTerminal(String... command) {
    return new ExecRequest(
        "default",
        task(),
        "app",
        List.of(command),
        new ExecRequest.Terminal("vt100", new TerminalSize(100, 30)));
  }

  @Test
  void aCommandHasItsContainersVariablesSeparateErrorsAndAnExitCode() throws Exception {
    assertThat(cluster().exec(task(), "side", "echo $WHO; echo bad >&2; test -t 0 || exit 7"))
        .isEqualTo(new Result(7, "side\n", "bad\n"));
    assertThat(cluster().exec(task(), "app", "pwd; kill -9 $$"))
        .matches(result -> result.code() == 137 && result.output().endsWith("/bin\n"));
  }

  @Test
  void anyBytesPassInBothDirectionsAndTheInputEnds() throws Exception {
    byte[] bytes = new byte[1 << 20];
    new Random(1).nextBytes(bytes);
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    Result result = finish(cluster().start(shell(task(), "app", "cat; echo end")), text);
    assertThat(result.equals(new Result(0, text + "end\n", ""))).isTrue();
  }

  @Test
  void aCommandThatLeavesInputUnreadKeepsItsOutputAndExitCode() throws Exception {
    ExecSession session = cluster().start(shell(task(), "app", "head -c 2; exit 3"));
    assertThat(finish(session, "x".repeat(4 << 20))).isEqualTo(new Result(3, "xx", ""));
  }

  @Test
  void aTerminalHasTheCallersTypeAndSizeIsResizedAndTakesCtrlC() throws Exception {
    String script =
        """
        trap 'exit 9' INT
        for size in '30 100' '40 120'; do
          until [ "$(stty size)" = "$size" ]; do sleep 0.02; done
          echo $TERM $size >/dev/tty
        done
        while :; do sleep 0.02; done
        """;
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    try (ExecSession session = cluster().start(onTerminal("sh", "-c", script))) {
      FutureTask<Integer> exit =
          new FutureTask<>(() -> session.awaitExit(screen, OutputStream.nullOutputStream()));
      Thread.ofVirtual().start(exit);
      until(() -> screen.toString(StandardCharsets.UTF_8).contains("vt100 30 100\r\n"));
      session.resize(new TerminalSize(120, 40));
      until(() -> screen.toString(StandardCharsets.UTF_8).contains("vt100 40 120\r\n"));
      session.feed(new ByteArrayInputStream(new byte[] {3}));
      assertThat(exit.get()).isEqualTo(9);
    }
  }

  @Test
  void aTerminalLosesNeitherVariablesNorTheLastOutput() throws Exception {
    assertThat(finish(cluster().start(onTerminal("env")), "").output())
        .contains("odd.name=kept\r\n");
    assertThat(finish(cluster().start(onTerminal("seq", "20000")), "").output())
        .endsWith("\n20000\r\n");
  }

  @Test
  void aCommandAndItsDescendantsEndWithTheirCallerAlsoIfNobodyReadsTheirOutput() throws Exception {
    String mark = mark();
    String script = "(setsid sleep %1$s &); env -i sleep %1$s & yes".formatted(mark);
    try (ExecSession _ = cluster().start(shell(task(), "app", script))) {
      until(() -> sleepers(mark) == 2);
      assertThat(cluster().exec(task(), "app", "echo free").output()).isEqualTo("free\n");
    }
    until(() -> sleepers(mark) == 0);
    assertThat(cluster().describe(task()).path("lastStatus").asString()).isEqualTo("RUNNING");
  }

  /** A unique argument for {@code sleep}. */
  static String mark() {
    return "600." + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);
  }

  /** How many processes of this machine, in a container or not, sleep with {@code mark}. */
  static long sleepers(String mark) {
    return ProcessHandle.allProcesses()
        .flatMap(each -> each.info().arguments().stream())
        .filter(arguments -> List.of(arguments).equals(List.of(mark)))
        .count();
  }
}
