package dev.ordinal.replay.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Resources;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeasuresTest {
  private static final Resources CAPACITY = new Resources(1_000, 2_000, 1_000);
  private static final TraceInstance FIRST = new TraceInstance("a", CAPACITY, List.of());

  @Test
  void allocationIsWeightedByTimeAndFollowsTheCapacity() {
    TraceInstance late =
        new TraceInstance("b", CAPACITY, List.of(), new Period(50_000, Trace.NEVER), List.of());

    Report.Run run =
        measure(List.of(FIRST, late), task("LS", 0, ran(0, 100)), task("LS", 0, ran(0, 10)));

    // 10 s at 100 %, 40 s at 50 %, and 50 s at 25 %.
    assertThat(run.cpuPercent().mean()).isEqualTo(42.5);
    assertThat(run.cpuPercent().series()).startsWith(100.0).endsWith(25.0);
    assertThat(run.memoryPercent().peak()).isEqualTo(10);
    assertThat(run.gpuPercent().peak()).isEqualTo(50);
    assertThat(run.instancesInUse().peak()).isEqualTo(1);
  }

  @Test
  void aPreemptedTaskWaitsAgainAndLosesItsRunTime() {
    Attempt preempted =
        new Attempt(List.of("a"), new Period(5_000, 20_000), Attempt.End.INTERRUPTED, 15_000);

    Report.Run run = measure(List.of(FIRST), task("BE", 0, preempted, ran(50, 90)));

    assertThat(run.tasks().waitSeconds().mean()).isEqualTo(35);
    assertThat(run.tasks().preemptions()).isEqualTo(1);
    assertThat(run.lostSeconds()).isEqualTo(15);
    assertThat(run.waitingTasks().mean()).isEqualTo(0.35);
  }

  @Test
  void aTaskThatNeverStartsWaitsUntilTheEnd() {
    Report.Run run = measure(List.of(FIRST), task("LS", 0, ran(0, 100)), task("BE", 40));

    assertThat(run.classes().values())
        .extracting(
            Report.Tasks::leftWaiting, Report.Tasks::delayed, each -> each.waitSeconds().mean())
        .containsExactly(tuple(1L, 1L, 60.0), tuple(0L, 0L, 0.0));
  }

  @Test
  void manyClassesAreFoldedAndEveryTaskStillCounts() {
    Report.Run run =
        measure(
            List.of(FIRST),
            IntStream.range(0, 100)
                .mapToObj(number -> task("class-" + number, number))
                .toArray(TaskHistory[]::new));

    assertThat(run.classes()).hasSize(9);
    assertThat(run.classes().firstEntry().getValue().count()).isEqualTo(92);
    assertThat(run.tasks().waitSeconds().percentiles())
        .hasSize(101)
        .startsWith(1.0, 2.0)
        .endsWith(100.0);
  }

  private static Attempt ran(long fromSecond, long untilSecond) {
    return new Attempt(
        List.of("a"),
        new Period(fromSecond * 1_000, untilSecond * 1_000),
        Attempt.End.COMPLETED,
        0);
  }

  private static TaskHistory task(String taskClass, long second, Attempt... attempts) {
    Demand demand = new Demand(500, 100, GpuNeed.share(250));
    return new TaskHistory(
        new TraceTask("task", taskClass, 0, demand, second * 1_000, 1, null, Terms.PLAIN),
        "mine",
        List.of(attempts));
  }

  private static Report.Run measure(List<TraceInstance> instances, TaskHistory... tasks) {
    Trace trace =
        new Trace(
            "test",
            instances,
            Stream.of(tasks).map(TaskHistory::task).toList(),
            100_000,
            List.of());
    RunHistory run =
        new RunHistory("mine", List.of(tasks), new TreeMap<>(), trace.end(), List.of());
    return Measures.of(trace, 1, List.of(run), Measures.CLASSES_SHOWN).runs().getFirst();
  }
}
