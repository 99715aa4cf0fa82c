package dev.ordinal.replay.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.replay.measure.Attempt;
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
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlayerTest {
  private static final Resources CAPACITY = new Resources(1_000, 1_000, 1_000);
  private static final TraceInstance ONLY = new TraceInstance("a", CAPACITY, List.of());
  private static final Choice FIRST = Choice.by(new Strategy.FirstFit());
  private static final Trace URGENT_COMES_LATER =
      trace(List.of(ONLY), task(0, 0, 100), task(5, 30, 20));

  @Test
  void tasksWaitForRoomAndRunForTheirDurationEvenForMonths() {
    Trace trace = trace(List.of(ONLY), task(0, 0, 9_000_000), task(0, 10, 0), task(5, 20, 50));

    for (String name : List.of("batch", "first-fit")) {
      assertThat(play(trace, Contender.shipped(name, trace)))
          .as(name)
          .containsExactly("a 0-9000000", "a 9000050-9000050", "a 9000000-9000050");
    }
  }

  @Test
  void aPreemptedJobRunsAgainFromItsStart() {
    assertThat(play(URGENT_COMES_LATER, new Contender.Batch("batch", true)))
        .containsExactly("a 0-30 preempted, a 50-150", "a 30-50");
  }

  @Test
  void aPolicysStopOfItsOwnTaskIsFinal() {
    Policy preempting =
        Policy.ofWaiting((seen, waiting) -> {
          List<Wish> wishes = new ArrayList<>();
          waiting.forEach(task -> wishes.add(task.run(FIRST)));
          if (waiting.stream().anyMatch(task -> task.priority() > 0)) {
            seen.liveTasks("default", "scheduler:mine")
                .forEach(task -> wishes.add(Wish.stop(task)));
          }
          return wishes;
        });

    RunHistory run =
        new Player(URGENT_COMES_LATER, Conditions.PLAIN, 1, _ -> {})
            .play("mine", List.of(mine(preempting)));

    assertThat(run.tasks()).extracting(TaskHistory::isGivenUp).containsExactly(true, false);
    assertThat(run.notes()).singleElement().asString().contains("is final", "suspend");
  }

  @Test
  void aPreemptedJobResumesFromItsCheckpoint() {
    Conditions checkpoints = new Conditions(SharingSettings.NONE, Duration.ofSeconds(5), false);

    RunHistory run =
        new Player(URGENT_COMES_LATER, checkpoints, 1, _ -> {})
            .play("batch", List.of(new Contender.Batch("batch", true)));

    assertThat(run.tasks().getFirst().attempts())
        .map(PlayerTest::text)
        .containsExactly("a 0-30 preempted", "a 50-125");
  }

  @Test
  void aPolicyThatWaitsForATimeIsAskedThen() {
    Policy aged =
        Policy.of(input ->
            input.waiting().stream()
                .filter(task -> Duration.between(task.submittedAt(), input.now()).toSeconds() >= 60)
                .map(task -> task.run(FIRST))
                .toList());
    List<String> played =
        play(trace(List.of(ONLY), task(0, 500, 10), task(0, 90_000, 10)), mine(aged));
    assertThat(played).containsExactly("a 560-570", "a 90060-90070");
  }

  @Test
  void aTaskMovesWhenItsInstanceLeavesAndAnotherOpens() {
    TraceInstance leaving =
        new TraceInstance(
            "a",
            CAPACITY,
            List.of(),
            new Period(0, 40_000),
            List.of(new Period(40_000, Trace.NEVER)));
    TraceInstance joining =
        new TraceInstance(
            "b",
            CAPACITY,
            List.of(),
            new Period(20_000, Trace.NEVER),
            List.of(new Period(20_000, 60_000)));
    Trace trace = trace(List.of(leaving, joining), task(0, 0, 100));

    for (String name : List.of("batch", "first-fit")) {
      assertThat(play(trace, Contender.shipped(name, trace)))
          .as(name)
          .containsExactly("a 0-40 preempted, b 60-160");
    }
  }

  /** Waiting work keeps its order, so only tasks that arrive together race for free capacity. */
  @Test
  void rivalsConflictAndTheSeedRepeatsIt() {
    Trace trace =
        trace(
            List.of(ONLY),
            IntStream.range(0, 40)
                .mapToObj(index -> task(0, index / 2 * 30L, 10))
                .toArray(TraceTask[]::new));
    List<Contender> rivals =
        List.of(Contender.shipped("first-fit", trace), Contender.shipped("best-fit", trace));
    Player player = new Player(trace, Conditions.PLAIN, 1, _ -> {});

    RunHistory run = player.play("both", rivals);

    assertThat(run.tasks()).noneMatch(TaskHistory::isLeftWaiting);
    assertThat(run.conflicts().values()).anyMatch(count -> count > 0);
    assertThat(player.play("both", rivals)).isEqualTo(run);
  }

  @Test
  void aFaultyPolicyIsNamedWithItsFault() {
    assertThatThrownBy(
            () -> play(URGENT_COMES_LATER, mine(_ -> List.of(List.<Wish>of().getFirst()))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("mine", "NoSuchElementException");
    assertThatThrownBy(
            () -> play(URGENT_COMES_LATER, mine(_ -> List.of(Wish.run("own", "size-1", FIRST)))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("mine started a task that the trace does not have");
    assertThat(
            new Player(URGENT_COMES_LATER, Conditions.PLAIN, 1, _ -> {})
                .play("mine", List.of(mine(_ -> List.of())))
                .notes())
        .singleElement()
        .asString()
        .contains("started no task");
  }

  private static Contender mine(Policy policy) {
    return new Contender.OfPolicy("mine", () -> policy);
  }

  /** It fills an instance. Its name and class are not valid in the cluster as they are. */
  private static TraceTask task(int priority, long second, long seconds) {
    return new TraceTask(
        "täsk.1",
        "<R&D>",
        priority,
        new Demand(1_000, 0, GpuNeed.whole(1)),
        second * 1_000,
        seconds * 1_000,
        null,
        Terms.PLAIN);
  }

  private static Trace trace(List<TraceInstance> instances, TraceTask... tasks) {
    return new Trace("test", instances, List.of(tasks), Trace.NEVER, List.of());
  }

  /** The attempts of each task, in whole seconds. */
  private static List<String> play(Trace trace, Contender contender) {
    return new Player(trace, Conditions.PLAIN, 1, _ -> {})
        .play(contender.name(), List.of(contender)).tasks().stream()
            .map(task ->
                task.attempts().stream().map(PlayerTest::text).collect(Collectors.joining(", ")))
            .toList();
  }

  private static String text(Attempt attempt) {
    return String.join("+", attempt.instances())
        + " "
        + attempt.held().from() / 1_000
        + "-"
        + attempt.held().until() / 1_000
        + (attempt.preempted() ? " preempted" : "");
  }
}
