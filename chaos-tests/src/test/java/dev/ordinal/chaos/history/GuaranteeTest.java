package dev.ordinal.chaos.history;

import static dev.ordinal.chaos.history.HandMade.at;
import static dev.ordinal.chaos.history.HandMade.blind;
import static dev.ordinal.chaos.history.HandMade.commit;
import static dev.ordinal.chaos.history.HandMade.effect;
import static dev.ordinal.chaos.history.HandMade.entry;
import static dev.ordinal.chaos.history.HandMade.put;
import static dev.ordinal.chaos.history.HandMade.read;
import static dev.ordinal.chaos.history.HandMade.row;
import static dev.ordinal.chaos.history.HandMade.span;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuaranteeTest {
  private static final int ON_MIRROR = 2;

  /** Two reads find the key, and the one on a mirror misses it. */
  private static final History HISTORY =
      new History(
          List.of(
              commit(span(1, 2), blind("a", put("key", "41")), at(1)),
              commit(span(3, 4), blind("b", put("key", "0")), HandMade.DROPPED),
              commit(span(5, Span.NEVER), blind("c", put("key", "0")), HandMade.UNKNOWN),
              read(span(6, 7), 1, "key", row("key", "41", 1)),
              read(span(8, 9), 1, "key", row("key", "41", 1)),
              read(new Span(ON_MIRROR, 8, 9), 1, "key")),
          List.of(entry(1, "a", effect("key", "41"))),
          List.of(),
          List.of(),
          0,
          Map.of(ON_MIRROR, ClientRole.PARTIAL_MIRROR),
          PlacerHistory.NONE);

  @ParameterizedTest
  @CsvSource({
    "SERIALIZABILITY, 1, 0",
    "DURABILITY, 2, 0",
    "JUSTIFIED_REFUSALS, 0, 0",
    "SNAPSHOTS, 2, 0",
    "MIRROR_SNAPSHOTS, 1, 1",
    "REAL_TIME, 4, 0",
    "REGISTERS, 0, 0",
  })
  void aCheckCountsOnlyItsOwnOperationsAndViolations(
      Guarantee guarantee, long checked, long violations) {
    Check check = guarantee.check(HISTORY, Judges.judge(HISTORY));

    assertThat(check.checked()).isEqualTo(checked);
    assertThat(check.violations()).isEqualTo(violations);
  }
}
