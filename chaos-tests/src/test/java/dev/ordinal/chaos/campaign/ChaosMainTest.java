package dev.ordinal.chaos.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChaosMainTest {
  private static final int USAGE = 2;

  @ParameterizedTest
  @CsvSource({
    "--runs=0, '--runs must be at least 1, was 0'",
    "--faults=rain, 'there is no fault rain; the faults are kill-leader, '",
    "--faults=power-all, 'there is no fault power-all; the faults are kill-leader, '",
    "--nodes=2, 'nodes must be 3 to 7, was 2'",
    "--other-image=old, '--other-image needs --image'",
    "--planted-bugs=M99, 'no planted bug starts with M99; they are [M2 '",
    "--age --nodes=5, '--nodes is for runs under faults: leave it out with --age'",
    "--age --planted-bugs=M10, 'no planted bug of --age starts with M10; they are [A1 '",
  })
  void argumentsThatMakeNoSenseAreRefused(String arguments, String why) {
    StringWriter said = new StringWriter();

    int code =
        ChaosMain.commandLine().setErr(new PrintWriter(said)).execute(arguments.split(" ", -1));

    assertThat(code).isEqualTo(USAGE);
    assertThat(said.toString()).contains(why);
  }
}
