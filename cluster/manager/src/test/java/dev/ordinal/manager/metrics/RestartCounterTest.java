package dev.ordinal.manager.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.channel.TaskUsage;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestartCounterTest {
  private final RestartCounter counter = new RestartCounter();

  private long report(String task, int restarts) {
    return counter.count(Set.of(task), List.of(new TaskUsage(task, 0, 0, restarts, null)));
  }

  @Test
  void theSumOutlivesGapsAgentsAndTasks() {
    assertThat(report("a", 5)).isZero();
    assertThat(counter.count(Set.of("a"), List.of())).isZero();
    assertThat(report("a", 7)).isEqualTo(2);
    assertThat(report("a", 0)).isEqualTo(2);
    assertThat(report("b", 0)).isEqualTo(2);
    assertThat(report("b", 1)).isEqualTo(3);
  }
}
