package dev.ordinal.demo.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.scheduler.Scheduler.Choice;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A task is its size, and a node is its index. */
class SchedulerTest {
  private static final int LARGEST = 9;

  private final Queue<Integer> arriving = new ArrayDeque<>();
  private final Scheduler<Integer, Integer> scheduler = new Scheduler<>(2);

  @Test
  void theTasksOfABatchPlanAroundEachOther() {
    arriving.addAll(List.of(5, 4, 1));

    assertThat(decide(8, 8))
        .containsExactly(new Choice<>(5, List.of(0, 1)), new Choice<>(4, List.of(1)));
  }

  @Test
  void aRefusedTaskComesBeforeNewOnes() {
    arriving.addAll(List.of(5, 4, 1, 2));
    assertThat(decide(8, 8)).hasSize(2);

    scheduler.placed(5);

    assertThat(decide(3, 4)).extracting(Choice::task).containsExactly(4, 1);
  }

  @Test
  void aTaskThatIsGivenUpLeavesItsPlaceInTheBatchAndOneThatWaitsKeepsIt() {
    arriving.addAll(List.of(LARGEST + 1, 7, 1, 2));

    assertThat(decide(3)).extracting(Choice::task).containsExactly(1);
    assertThat(scheduler.waiting()).isEqualTo(2);
    assertThat(arriving).containsExactly(2);
  }

  private List<Choice<Integer, Integer>> decide(int... free) {
    return scheduler.decide(
        new Scheduler.Plan<>() {
          @Override
          public @Nullable Integer nextTask() {
            return arriving.poll();
          }

          @Override
          public List<Integer> candidates(Integer task) {
            return IntStream.range(0, free.length).filter(n -> free[n] >= task).boxed().toList();
          }

          @Override
          public void take(Integer task, Integer node) {
            free[node] -= task;
          }

          @Override
          public boolean givesUp(Integer task) {
            return task > LARGEST;
          }
        });
  }
}
