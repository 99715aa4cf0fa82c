package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.channel.TaskUsage;
import java.util.List;
import org.junit.jupiter.api.Test;

class GpuLoadTest {
  @Test
  void onlyAGpuThatReportsAndHasOneTaskIsKnown() {
    GpuLoad load = new GpuLoad();
    load.take(List.of("0", "GPU-b", "2", "3"));
    load.take(List.of("3"));

    load.note(
        """
        0, GPU-a, 75 %, 1000 MiB
        1, GPU-b, 50 %, 24 MiB
        2, GPU-c, [N/A], [N/A]
        3, GPU-d, 10 %, 5 MiB
        """);

    assertThat(load.of(List.of("0", "GPU-b"))).contains(new TaskUsage.OfGpus(1_250, 1_024));
    assertThat(load.of(List.of("0", "2"))).isEmpty();
    assertThat(load.of(List.of("3"))).isEmpty();
    assertThat(load.of(List.of())).isEmpty();
  }

  @Test
  void aGpuWithoutMemoryOfItsOwnHasALoad() {
    GpuLoad load = new GpuLoad();
    load.take(List.of("0", "1"));
    load.note("0, GPU-a, 75 %, [N/A]\n1, GPU-b, 5 %, 7 MiB\n");
    assertThat(load.of(List.of("0", "1"))).contains(new TaskUsage.OfGpus(800, 7));
  }
}
