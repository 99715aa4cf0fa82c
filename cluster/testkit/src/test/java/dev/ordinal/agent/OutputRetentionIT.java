package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent with many ended tasks must not make managers read all of them again and again. */
class OutputRetentionIT {
  @Test
  void itAsksAgainOnlyAboutTheOldestEnds(@TempDir Path folder) throws Exception {
    try (SimulatedCluster cluster = SimulatedCluster.builder().start();
        OutputStore output = OutputStore.in(folder)) {
      cluster.addInstances(1, 64 * 1_024, 65_536);
      cluster.define("short", 128, 16);
      cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1)));
      for (String job : List.of("early", "late")) {
        cluster.jobs().submit(job, JobSpec.of("short", 150));
        cluster.advance(Duration.ofHours(10));
      }
      for (Task task : cluster.tasks()) {
        output.startCopier(task.id(), "main", _ -> {}).join();
      }
      List<String> asked = new ArrayList<>();
      OutputRetention retention =
          new OutputRetention(
              tasks -> {
                asked.addAll(tasks);
                return cluster.call("DescribeTasks", Map.of("tasks", tasks));
              },
              output);

      retention.sweep();
      retention.sweep();
      assertThat(asked).hasSize(300 + 100);

      cluster.advance(Duration.ofHours(10));
      retention.sweep();
      assertThat(output.tasks())
          .hasSize(150)
          .hasSameElementsAs(cluster.tasks().stream().map(Task::id).toList());
    }
  }
}
