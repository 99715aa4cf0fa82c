package dev.ordinal.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.StoreFailures;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.demo.scheduler.NodePools;
import dev.ordinal.local.Leaders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class BusyMachineTest {
  private static final Duration BRIEF = Duration.ofMillis(100);

  @Test
  void aStoreThatNeverAnswersIsExplainedInOneLine() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        OrdinalClient client =
            OrdinalClient.builder(List.of("127.0.0.1:" + mute.getLocalPort()))
                .commitTimeout(BRIEF)
                .readTimeout(BRIEF)
                .build()) {
      Exception commit =
          catchException(() -> NodePools.create(client, List.of(Amounts.of("cpu", 1))));
      for (Exception failure :
          List.of(
              commit,
              new ExecutionException(commit),
              catchException(() -> Leaders.awaitFollowers(client, BRIEF)),
              catchException(() -> client.snapshot().order()))) {
        StringWriter said = new StringWriter();
        CommandLine demo = new CommandLine(CommandSpec.create()).setErr(new PrintWriter(said));

        int code = new StoreFailures().explain(BusyMachine.explained(failure), demo);

        assertThat(code).isEqualTo(ExitCode.UNAVAILABLE.code());
        assertThat(said.toString()).hasLineCount(1).contains("may be too busy");
      }
    }
  }

  @Test
  void aBugIsNotBlamedOnTheMachine() {
    Exception bug = new ExecutionException(new IllegalStateException("a bug"));
    assertThat(BusyMachine.explained(bug)).isSameAs(bug);
  }
}
