package dev.ordinal.placer.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.placer.queue.Answer;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlannerModelTest {
  private static final int SEEDS = 15;

  @Test
  void whatFitsIsPlacedInThePromisedOrderAndNothingElseIs() {
    Map<Answer.Status, Integer> answers = new EnumMap<>(Answer.Status.class);
    for (long seed = 1; seed <= SEEDS; seed++) {
      try {
        new Run(seed, answers).run();
      } catch (AssertionError e) {
        throw new AssertionError(
            "repeat it with .ci/check --long PlannerModelIT -Dordinal.seed=" + seed, e);
      }
    }
    assertThat(answers.keySet())
        .containsExactly(
            Answer.Status.PLACED,
            Answer.Status.EXISTS,
            Answer.Status.FULL,
            Answer.Status.NEVER_FITS,
            Answer.Status.WITHDRAWN);
  }
}
