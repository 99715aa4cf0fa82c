package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.JobClass;
import dev.ordinal.experiment.cell.Kind;
import dev.ordinal.experiment.cell.Team;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchitecturesTest {
  @ParameterizedTest
  @CsvSource({"1, 0.065", "5, 0.97", "10, 5.84", "15, 30.4"})
  void theoryGivesTheWaitOfAMonolithicScheduler(double serviceSeconds, double wait) {
    double expected =
        QueueingTheory.meanWaitSeconds(Architecture.MULTI_PATH.teams(serviceSeconds).getFirst());
    assertThat(expected).isCloseTo(wait, within(0.03 * wait));
  }

  @Test
  void whereMoreComesThanCanBeDecidedTheWaitHasNoMean() {
    assertThat(QueueingTheory.meanWaitSeconds(Architecture.SINGLE_PATH.teams(10).getFirst()))
        .isInfinite();
  }

  @Test
  void schedulersThatShareJobsWaitAsLongAsOneThatHasItsPartOfThem() {
    Kind kind = new Kind("job", new DecisionTime(0.1, 0.005));
    Team one = new Team(1, List.of(new JobClass(kind, 1, 100, 10)));
    Team four = new Team(4, List.of(new JobClass(kind, 4, 100, 10)));
    assertThat(QueueingTheory.load(one)).isCloseTo(0.6, within(1e-9));
    assertThat(QueueingTheory.meanWaitSeconds(four))
        .isCloseTo(QueueingTheory.meanWaitSeconds(one), within(1e-9));
  }
}
