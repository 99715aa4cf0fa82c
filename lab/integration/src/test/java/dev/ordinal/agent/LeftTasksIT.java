package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.TestEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a machine removes from a shared engine when it leaves its cluster. */
@Tag("docker")
@Tag("long")
class LeftTasksIT {
  @Test
  void onlyTheTasksOfThisAgentAreRemoved(@TempDir Path folder) throws Exception {
    try (TestEngine engine = new TestEngine()) {
      String own = engine.name() + "-own";
      String foreign = engine.name() + "-foreign";
      for (String task : List.of(own, foreign)) {
        String label = "com.amazonaws.ecs.task-arn=arn:aws:ecs:r:1:task/" + task;
        TestEngine.docker("create", "--name", task, "--label", label, TestEngine.IMAGE, "true");
      }
      String silent = engine.name() + "-silent";
      TestEngine.docker(
          "create",
          "--name=" + silent,
          "--label=com.amazonaws.ecs.task-arn=arn:aws:ecs:r:1:task/" + silent,
          "--label=ordinal.agent-folder=" + folder,
          TestEngine.IMAGE,
          "true");
      Files.createDirectories(folder.resolve("logs").resolve(own).resolve("main"));

      AgentOptions.parse(List.of("--docker")).evictTasks(folder);

      assertThat(engine.containers()).containsExactly(foreign);
    }
  }
}
