package dev.ordinal.bench.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PauseTableTest {
  private static final double STUCK = Double.POSITIVE_INFINITY;

  @Test
  void theSystemsStandSideBySideWithTheirMedians() {
    PauseTable table = new PauseTable(List.of("a", "b"), Duration.ofSeconds(30));
    Pause first = Pause.median(List.of(new Pause(3, 1), new Pause(0.5, STUCK), new Pause(1, 2)));
    Pause second = Pause.median(List.of(new Pause(4, 4), new Pause(5, STUCK)));

    assertThat(table.header())
        .startsWith("| row | fault | a: writes | b: writes | a: subscribers | b: subscribers |");
    assertThat(table.row(LastingFault.HUNG_LEADER, List.of(first, second)))
        .isEqualTo(
            "| `hung-leader` | the leader's disk hangs | 1.00 s | 5.00 s | 2.00 s"
                + " | stuck after 30 s |");
  }
}
