package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Whoever types something wrong is told what, and no more. */
class ManagerMainTest {
  private final StringWriter errors = new StringWriter();
  private final CommandLine line = ManagerMain.line().setErr(new PrintWriter(errors, true));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "--listen=7500 | '7500' is not HOST:PORT with a port up to 65535",
        "--listen=here:70000 | 'here:70000' is not HOST:PORT with a port up to 65535",
        "--listen=0.0.0.0:0 | the manager needs --access-key or --access-keys to listen there",
        "--listen=[::]:0 | the manager needs --access-key or --access-keys to listen there",
        "--listen=192.0.2.1:7500 | others can reach 192.0.2.1",
        "--addresses=here | an address is host:port with a port from 1 to 65535, was 'here'"
      })
  void aWrongArgumentIsToldInOneLine(String argument, String told) {
    assertThat(line.execute(argument)).isEqualTo(2);
    assertThat(errors.toString().lines()).singleElement().asString().contains(told);
  }

  @Test
  void aFaultOfTheProgramKeepsItsTrace() {
    line.setExecutionStrategy(_ -> {
      throw new CommandLine.ExecutionException(
          line, "fault", new IllegalStateException("this cannot be"));
    });
    assertThat(line.execute()).isNotZero();
    assertThat(errors.toString()).contains("this cannot be", "\tat ");
  }
}
