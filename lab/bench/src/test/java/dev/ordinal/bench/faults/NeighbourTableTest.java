package dev.ordinal.bench.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.faults.NeighbourTrial.Round;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class NeighbourTableTest {
  private static final Pause STUCK = new Pause(Double.POSITIVE_INFINITY, 1);

  private final SequencedMap<String, Round> rounds = new LinkedHashMap<>();

  @Test
  void aLineHasTheMedianPauseButTheHarmOfEveryRound() {
    rounds.put(
        "ordinal",
        Round.median(
            List.of(
                round(new Pause(3, 1), 2, true),
                round(new Pause(0.5, 0.1), 1, false),
                round(new Pause(0.2, 1), 0, true))));
    rounds.put("etcd", round(new Pause(4, 2), 0, true));

    assertThat(NeighbourTable.lines(Neighbour.BULK_LOAD, rounds).lines())
        .containsExactly(
            "| `bulk-load` | ordinal | 0.20 s | 1.00 s | 0.25 | LOST | 3 | 0.50 s | done |",
            "| `bulk-load` | etcd | 4.00 s | 2.00 s |  | held | 0 | 0.50 s | done |");
  }

  @Test
  void aPauseWithoutEndHasNoRatio() {
    rounds.put("ordinal", round(new Pause(1, 1), 0, true));
    rounds.put("etcd", round(STUCK, 0, true));

    assertThat(NeighbourTable.lines(Neighbour.OVERLOAD, rounds))
        .contains("| ordinal | 1.00 s | 1.00 s |  | held", "| etcd | stuck | 1.00 s |");
  }

  @Test
  void theProbeCanReportAPauseWithoutEnd() {
    Probe.Report report = new Probe.Report(STUCK, 7, false);
    String line = JsonMapper.shared().writeValueAsString(report);

    assertThat(JsonMapper.shared().readValue(line, Probe.Report.class)).isEqualTo(report);
  }

  private static Round round(Pause pause, int failedPuts, boolean leaseHeld) {
    return new Round(
        new Probe.Report(pause, failedPuts, leaseHeld), new Neighbour.Work("done", 0.5));
  }
}
