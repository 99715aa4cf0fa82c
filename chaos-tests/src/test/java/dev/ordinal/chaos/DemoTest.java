package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.cluster.Processors;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The demo as a person runs it: a program that starts replicas, kills the leader, and verifies. */
class DemoTest {
  @TempDir private Path folder;

  @Test
  void nothingIsLostWhenTheLeaderIsKilledUnderFourSchedulers() throws Exception {
    JsonNode result =
        new DemoProcess(folder, Processors.FOUR)
            .result(
                "--tasks", "400", "--schedulers", "4", "--policy", "fullest-of-8", "--kill-leader");
    assertThat(result.get("verified").asBoolean()).isTrue();
    assertThat(result.get("leaderChanges").asInt()).isPositive();
    assertThat(result.get("electionSeconds").asDouble()).isPositive();
    assertThat(result.get("placingSeconds").asDouble())
        .isPositive()
        .isLessThan(result.get("seconds").asDouble());
    assertThat(result.get("placed").asInt() + result.get("unplaced").asInt()).isEqualTo(400);
  }
}
