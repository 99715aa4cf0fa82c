package dev.ordinal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Submission;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whoever starts tasks avoids an instance where they keep failing. */
class FailingInstanceIT {
  @AutoClose private final SimulatedCluster cluster = SimulatedCluster.start();

  /** The smaller one, which packing prefers. */
  private final SimulatedInstance faulty = cluster.addInstance(InstanceSpec.of(512, 512));

  private final SimulatedInstance sound = cluster.addInstance(InstanceSpec.of(1_024, 1_024));
  private int started;

  @BeforeEach
  void define() {
    cluster.define("app", 100, 100);
    schedule("strategy", Choice.by(new Strategy.Binpack(Strategy.Amount.CPU)));
    schedule(
        "choice",
        fitting -> fitting.stream().min(Comparator.comparingLong(each -> each.free().cpu())));
  }

  private void schedule(String name, Choice choice) {
    cluster.schedule(
        name,
        Policy.ofWaiting((_, waiting) -> waiting.stream().map(task -> task.run(choice)).toList()));
  }

  private static TaskBehavior exit(int code) {
    return TaskBehavior.exitsAfter(Duration.ofMillis(100), code);
  }

  private void onFaulty(TaskBehavior behavior) {
    cluster.taskBehavior(task -> task.instanceId().equals(faulty.id()) ? behavior : exit(0));
  }

  /** Runs one task after the other, and returns how many the faulty instance has had so far. */
  private long run(String starter, int count) {
    for (int i = 0; i < count; i++) {
      String name = "task" + started++;
      switch (starter) {
        case "call" ->
            cluster.call(
                "RunTask",
                Map.of(
                    "taskDefinition",
                    "app",
                    "placementStrategy",
                    List.of(Map.of("type", "binpack", "field", "cpu"))));
        case "job" -> cluster.jobs().submit(name, JobSpec.of("app", 1).withShare("team"));
        default -> cluster.submit(starter, name, Submission.of("app"));
      }
      cluster.advance(Duration.ofSeconds(2));
    }
    assertThat(cluster.tasks()).hasSize(started);
    return cluster.tasks().stream().map(Task::instanceId).filter(faulty.id()::equals).count();
  }

  @ParameterizedTest
  @CsvSource({"call, true", "call, false", "job, true", "strategy, true", "choice, false"})
  void afterTwoFailuresItGetsOnlyWhatFitsNowhereElse(String starter, boolean starts) {
    onFaulty(starts ? exit(1) : TaskBehavior.failsToStart("no such device"));
    assertThat(run(starter, 8)).isEqualTo(2);
    sound.drain();
    assertThat(run(starter, 1)).isEqualTo(3);
  }

  @Test
  void failuresBetweenSuccessesDoNotAddUp() {
    cluster.taskBehavior(_ -> exit(started % 2));
    assertThat(run("call", 6)).isEqualTo(6);
  }

  @Test
  void itIsTriedAgainAfterHalfAnHour() {
    onFaulty(exit(1));
    assertThat(run("call", 3)).isEqualTo(2);
    cluster.skipTo(cluster.now().plus(Duration.ofMinutes(30)));
    assertThat(run("call", 1)).isEqualTo(3);
  }
}
