package dev.ordinal.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StallsTest {
  private static final Shape SHAPE =
      new Shape(
          new Entitlement(900, 0, "x", "other"),
          new Need(1, 1, List.of(), List.of()),
          new Rules("", List.of(), false, List.of()),
          1,
          Overruns.NEVER);

  /**
   * Returns the seconds, out of 300, in which others wait for work whose tasks change like this.
   */
  private static List<Integer> secondsOfWaiting(int change) {
    Stalls stalls = new Stalls();
    List<Integer> waited = new ArrayList<>();
    for (int second = 0; second < 300; second++) {
      Moment now = new Moment(second * 1000L);
      WaitingWork work =
          new WaitingWork("w", SHAPE, 1_000 + change * second, Arrival.at(new Moment(0)));
      if (!stalls.live(Set.of("other"), _ -> QueueHead.of(List.of(work), true), now).isEmpty()) {
        stalls.waitedFor(work, now);
        waited.add(second);
      }
    }
    return waited;
  }

  @Test
  void aSchedulerThatStartsTasksIsAwaited() {
    assertThat(secondsOfWaiting(-1)).hasSize(300);
  }

  @Test
  void oneWhoseQueueOnlyGrowsIsIgnoredForEverLonger() {
    assertThat(secondsOfWaiting(1)).hasSize(33).contains(10, 70, 200).doesNotContain(11, 69, 199);
  }
}
