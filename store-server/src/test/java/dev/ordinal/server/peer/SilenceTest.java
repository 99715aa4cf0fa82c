package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SilenceTest {
  private final Silence silence = new Silence();

  @Test
  void aPeerIsReportedOnceEachTimeItFallsSilent() {
    assertThat(silentAfter(10)).as("never heard").isEmpty();
    for (int time = 0; time < 2; time++) {
      silence.heard(2);
      assertThat(silentAfter(Silence.CHECKS_MAX)).isEmpty();
      assertThat(silentAfter(10)).containsExactly(2);
    }
  }

  /** Node 3 talks all the time. */
  private List<Integer> silentAfter(int checks) {
    List<Integer> silent = new ArrayList<>();
    for (int check = 0; check < checks; check++) {
      silence.heard(3);
      silent.addAll(silence.check(Set.of(2, 3)));
    }
    return silent;
  }
}
