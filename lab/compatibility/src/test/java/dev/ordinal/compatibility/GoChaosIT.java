package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients in Go under the faults and checkers of {@code chaos}. */
@Tag("go")
@Tag("long")
@Tag("heavy")
class GoChaosIT {
  private static final String CRASHES = "kill-leader,pause-leader,cut-leader";

  @TempDir private Path folder;

  @BeforeEach
  void requireGo() {
    Go.require();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--seconds=40 --faults=" + CRASHES,
        "--seconds=1 --faults=slow-disks,hung-leader,broken-link,mtu-leader,blocked-log"
      })
  void theyPassTheCheckers(String options) throws Exception {
    Program.run(0, Go.of(Go.MODULE, "./build-driver", driver()));
    assertThat(chaos(0, options))
        .contains("--driver " + driver(), "1 passed")
        .doesNotContain("DATA RACE");
  }

  @Test
  void aRetryWithANewSequenceNumberIsFound() throws Exception {
    Program.run(0, Go.of(Go.MODULE, "./build-driver", driver(), "testdata/new-sequence.diff"));
    // The second attempt commits again, or it is refused although the first one has committed.
    assertThat(chaos(1, "--seconds=40 --faults=" + CRASHES))
        .containsPattern("WRONG (TWICE|DUPLICATE_ELEMENT|WRONG_OUTCOME): ");
  }

  private String driver() {
    return folder.resolve("driver").toString();
  }

  private String chaos(int exitCode, String options) throws IOException, InterruptedException {
    ProcessBuilder chaos = Program.of(folder, Ordinal.script().toString(), "chaos");
    chaos.command().addAll(List.of("--driver=" + driver(), "--seed=1", "--nodes=3", "--clients=8"));
    chaos.command().addAll(List.of(options.split(" ", -1)));
    chaos.environment().putAll(Ordinal.variables());
    chaos.environment().put("JAVA25_HOME", System.getProperty("java.home"));
    String said = Program.run(exitCode, chaos);
    System.out.print(said);
    return said;
  }
}
