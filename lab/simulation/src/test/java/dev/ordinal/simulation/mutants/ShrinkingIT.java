package dev.ordinal.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.SmallestCheck;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bug report of a seed: what remains when everything needless is gone. */
@Tag("simulation")
class ShrinkingIT {
  private static final String FORGOTTEN = "M29 a promise is forgotten by a restart";
  private static final int SEEDS = 30;
  private static final int LINES_MAX = 600;

  @Tag("long")
  @Test
  void theSmallestCaseIsOneCommandThatShowsTheSameViolation() {
    Mutant mutant = Mutants.named(FORGOTTEN, Mutants.ofConsensus());
    String told = MutantLoader.plant(mutant, Path.of("..", ".."), SmallestCheck.class).apply(SEEDS);
    assertThat(told).contains("./ordinal sim --seed", "operationsMax=1", "VIOLATION I5");
    assertThat(told.lines()).hasSizeLessThan(LINES_MAX);
  }
}
