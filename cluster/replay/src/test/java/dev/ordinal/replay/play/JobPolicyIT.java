package dev.ordinal.replay.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.JobPolicy;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.measure.Measures;
import dev.ordinal.replay.measure.Report;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.SharingSettings;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays custom job schedulers on one machine with GPUs. */
class JobPolicyIT {
  private static final JobPolicy SLICES_OF_TEN =
      state -> {
        JobPlan plan = state.time() % 10 == 0 ? inOrder(state, state::attained) : new JobPlan();
        return plan.wakeAt(Math.floor(state.time() / 10) * 10 + 10);
      };

  private static final JobPolicy SHORTEST =
      state ->
          inOrder(
              state,
              job -> Double.parseDouble(job.getTagsOrThrow("duration")) - state.attained(job));

  @Test
  void shortestRemainingTimeEndsEachJobAsAPlainSimulatorDoes() {
    compare(5, 25);
  }

  @Tag("demo")
  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {4, 9, 16})
  void itDoesSoWithOtherSizes(int gpus) {
    compare(gpus, 150);
  }

  private static void compare(int gpus, int jobs) {
    Trace trace = generated(gpus, jobs);

    RunHistory run = play(trace, Duration.ZERO, SHORTEST);

    assertThat(run.tasks().stream().map(each -> each.attempts().getLast().held().until()))
        .containsExactlyElementsOf(plainEnds(trace.tasks(), gpus));
    assertThat(run.tasks()).anyMatch(each -> each.attempts().size() > 1);
  }

  @Test
  void aPolicyIsWokenExactlyAndEachRestartCostsItsTime() {
    Trace trace = trace(1, List.of(job(1, 0, 15), job(1, 0, 15)));

    RunHistory run = play(trace, Duration.ofSeconds(2), SLICES_OF_TEN);

    assertThat(run.tasks().getLast().attempts())
        .extracting(Attempt::held)
        .containsExactly(new Period(10_000, 20_000), new Period(30_000, 37_000));
    Report.Tasks figures = Measures.of(trace, 1, List.of(run), 1).runs().getFirst().tasks();
    assertThat(figures.lostSeconds()).isEqualTo(4);
    assertThat(figures.completionSeconds().mean()).isEqualTo(32);
  }

  @Test
  void eachAttemptHasTheWholeTimeLimitAndFailsAtIt() {
    Trace trace = trace(1, List.of(job(1, 0, 25).limitedTo(15L), job(1, 0, 99).limitedTo(15L)));

    RunHistory run = play(trace, Duration.ZERO, SLICES_OF_TEN);

    assertThat(run.tasks())
        .map(each -> each.attempts().getLast().held())
        .containsExactly(new Period(40_000, 45_000), new Period(50_000, 65_000));
    assertThat(run.tasks()).map(TaskHistory::isGivenUp).containsExactly(false, true);
    for (String shipped : List.of("batch", "first-fit")) {
      assertThat(
              new Player(trace, Conditions.PLAIN, 1, _ -> {})
                  .play(shipped, List.of(Contender.shipped(shipped, trace)))
                  .notes())
          .anyMatch(note -> note.contains("2 reached their time limit"));
    }
  }

  @Test
  void aJobInTheQueueReservesAfterThePatienceAlthoughNothingChanges() {
    TraceTask large = job(2, 1, 10).on(new Terms(1, null, 900, null));
    // The two schedulers get the tasks in turn.
    Trace trace = trace(2, List.of(job(1, 0, 500), large, job(1, 100, 900)));
    List<Contender> rivals =
        List.of(
            Contender.shipped("batch", trace), mine(state -> JobPlan.arrange(state, state.jobs())));

    assertThat(new Player(trace, Conditions.PLAIN, 1, _ -> {}).play("both", rivals).tasks())
        .map(each -> each.attempts().getFirst().held().from())
        .containsExactly(0L, 500_000L, 510_000L);
  }

  @Test
  void withoutCheckpointsASuspendedJobRunsFromItsStart() {
    RunHistory run = play(trace(1, List.of(job(1, 0, 100), job(1, 30, 20))), null, SHORTEST);

    assertThat(run.tasks().getFirst().attempts().getLast().held())
        .isEqualTo(new Period(50_000, 150_000));
  }

  @Tag("demo")
  @Tag("long")
  @Test
  void skippedTimeCountsForTheLimitOnSuspensions() {
    Trace trace = trace(1, List.of(job(1, 0, 1_500), job(1, 0, 1_500)));

    assertThat(play(trace, Duration.ZERO, SLICES_OF_TEN).tasks())
        .allSatisfy(each -> assertThat(each.attempts()).hasSize(150));
  }

  @Tag("demo")
  @Tag("long")
  @Test
  void slicesWithoutAnEndAreStopped() {
    TraceTask finite = job(1, 0, 15);
    TraceTask endless = finite.lasting(Trace.NEVER);

    assertThat(play(trace(1, List.of(endless, endless)), null, SLICES_OF_TEN).notes())
        .anyMatch(note -> note.contains("went on waking up"));
    assertThatThrownBy(() -> play(trace(1, List.of(finite, finite)), null, SLICES_OF_TEN))
        .hasMessageContainingAll("without progress", "--checkpoint");
  }

  @Test
  void aRunEndsAlthoughItsPolicyWantsWakeUpsForEver() {
    Trace trace = trace(1, List.of(job(1, 0, 10)));
    for (double pause : List.of(-1.0, 86_400.0, 1e300)) {
      assertThat(play(trace, null, state -> new JobPlan().wakeAt(state.time() + pause)).tasks())
          .allMatch(TaskHistory::isLeftWaiting);
    }
  }

  @Test
  void rivalsCompleteAllJobsUnderFaultsAndTheSeedRepeatsIt() {
    Trace trace =
        trace(
            2,
            IntStream.range(0, 12)
                .mapToObj(index -> job(2, index * 50L, 120 - index * 5L))
                .toList());
    Player player =
        new Player(trace, new Conditions(SharingSettings.NONE, Duration.ZERO, true), 1, _ -> {});
    List<Contender> rivals = List.of(mine(SHORTEST), Contender.shipped("batch", trace));

    RunHistory run = player.play("both", rivals);

    assertThat(run.tasks())
        .allMatch(each -> each.attempts().getLast().end() == Attempt.End.COMPLETED);
    assertThat(run.notes().getFirst()).startsWith("Faults in both: crashes").doesNotContain(" 0");
    assertThat(run.notes().getLast()).startsWith("Audit of both");
    assertThat(player.play("both", rivals)).isEqualTo(run);
  }

  /** Each job runs if it fits beside those with a lower key. */
  private static JobPlan inOrder(SchedulerState state, ToDoubleFunction<Job> key) {
    JobPlan plan = new JobPlan();
    int free = state.instances().firstEntry().getValue().getTotal().getGpusCount();
    for (Job job : state.jobs().stream().sorted(Comparator.comparingDouble(key)).toList()) {
      boolean fits = job.getNeed().getGpus() <= free;
      free -= fits ? job.getNeed().getGpus() : 0;
      if (fits && job.getPlacesCount() == 0) {
        plan.start(job);
      } else if (!fits && job.getPlacesCount() > 0) {
        plan.suspend(job);
      }
    }
    return plan;
  }

  /** Simulates shortest remaining time second by second. It decides at arrivals and ends. */
  private static List<Long> plainEnds(List<TraceTask> jobs, int gpus) {
    long[] left = jobs.stream().mapToLong(TraceTask::duration).toArray();
    long[] ends = new long[left.length];
    List<Integer> running = List.of();
    for (long time = 0; LongStream.of(left).sum() > 0; time += 1_000) {
      long now = time;
      if (jobs.stream().anyMatch(job -> job.arrival() == now)
          || running.stream().anyMatch(job -> left[job] == 0)) {
        running = shortest(jobs.stream().filter(job -> job.arrival() <= now).toList(), left, gpus);
      }
      for (int job : running) {
        left[job] -= 1_000;
        ends[job] = now + 1_000;
      }
    }
    return LongStream.of(ends).boxed().toList();
  }

  private static List<Integer> shortest(List<TraceTask> arrived, long[] left, int gpus) {
    List<Integer> order =
        IntStream.range(0, arrived.size())
            .boxed()
            .sorted(Comparator.comparingLong(job -> left[job]))
            .toList();
    List<Integer> running = new ArrayList<>();
    int free = gpus;
    for (int job : order) {
      int need = arrived.get(job).demand().gpu().count();
      if (left[job] > 0 && need <= free) {
        running.add(job);
        free -= need;
      }
    }
    return running;
  }

  /** Its times are small numbers, so that ties and events at one instant are common. */
  private static Trace generated(int gpus, int jobs) {
    Random random = new Random(gpus);
    return trace(
        gpus,
        Stream.generate(
                () -> job(random.nextInt(1, 5), random.nextInt(jobs), random.nextInt(1, 12)))
            .limit(jobs)
            .toList());
  }

  private static TraceTask job(int gpus, long second, long seconds) {
    return new TraceTask(
        "job",
        "any",
        0,
        new Demand(1, 1, GpuNeed.whole(gpus)),
        second * 1_000,
        seconds * 1_000,
        null,
        Terms.PLAIN);
  }

  private static Trace trace(int gpus, List<TraceTask> jobs) {
    TraceInstance only =
        new TraceInstance("a", new Resources(1_000, 1_000, gpus * 1_000L), List.of());
    return new Trace("test", List.of(only), jobs, Trace.NEVER, List.of());
  }

  private static Contender mine(JobPolicy policy) {
    return new Contender.OfPlanner("mine", () -> Planner.of(policy));
  }

  private static RunHistory play(Trace trace, @Nullable Duration restartCost, JobPolicy policy) {
    return new Player(trace, new Conditions(SharingSettings.NONE, restartCost, false), 1, _ -> {})
        .play("mine", List.of(mine(policy)));
  }
}
