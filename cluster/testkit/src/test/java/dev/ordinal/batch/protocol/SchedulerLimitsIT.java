package dev.ordinal.batch.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Refusal.Cause;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A custom scheduler at its limits. */
@OrdinalTest
class SchedulerLimitsIT {
  private static final JobSpec OWN = JobSpec.of("work", 1).withScheduler("mine");

  @Test
  void aFullStateShowsFurtherJobsWhenOthersHaveEnded(SimulatedCluster cluster) {
    cluster.define("work", 1, 4);
    for (int job = 0; job < UnitIndex.UNITS_MAX / 10_000; job++) {
      cluster.jobs().submit("large" + job, JobSpec.array("work", 10_000).withScheduler("mine"));
    }
    cluster.jobs().submit("a-late-one", OWN);
    try (SchedulerSession session =
        new SchedulerSession(cluster.store(), cluster.realm(), cluster.name(), "mine")) {
      SchedulerState state = new SchedulerState();
      read(session, state);
      assertThat(state.jobs()).hasSize(UnitIndex.UNITS_MAX);
      assertThat(session.hiddenJobs()).isOne();

      JobPlan endless = new JobPlan();
      state.jobs().stream()
          .limit(PlanLimits.ITEMS_MAX + 1)
          .forEach(job -> endless.explain(job, "later"));
      assertThat(session.commit(endless.answering(state)).getRefusalsList())
          .singleElement()
          .matches(each -> each.getCause() == Cause.LIMIT);

      cluster.jobs().cancel("large0");
      read(session, state);
      assertThat(state.jobs(Job.Phase.WAITING).getLast().getId()).isEqualTo("a-late-one");
      assertThat(session.hiddenJobs()).isZero();
    }
  }

  private static void read(SchedulerSession session, SchedulerState state) {
    do {
      state.apply(session.state(state.cursor()));
    } while (state.changes().getLast().getMore());
  }

  @Test
  void endlessMovesAreRefusedUntilTimeHasPassed(SimulatedCluster cluster) {
    cluster.define("work", 1, 4);
    List<SimulatedInstance> instances = cluster.addInstances(2, 10, 10);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(29)));
    cluster.jobs().submit("a", OWN);
    ManualScheduler mine = new ManualScheduler(cluster);
    mine.commit(new JobPlan().start(mine.job("a"), List.of(instances.getFirst().id())));
    cluster.settle();
    IntFunction<List<Cause>> move =
        number ->
            mine.commit(new JobPlan().move(mine.job("a"), List.of(instances.get(number % 2).id())));

    int refused =
        IntStream.range(1, 2 * PlanLimits.HANDOVERS_AT_ONCE)
            .filter(number -> move.apply(number).contains(Cause.LIMIT))
            .findFirst()
            .orElseThrow();
    cluster.advance(Duration.ofSeconds(1));

    assertThat(refused).isGreaterThan(PlanLimits.HANDOVERS_AT_ONCE);
    assertThat(move.apply(refused)).isEmpty();
  }
}
