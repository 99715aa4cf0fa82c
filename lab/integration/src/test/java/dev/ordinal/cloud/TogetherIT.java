package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.cloud.together.Result;
import dev.ordinal.cloud.together.Together;
import dev.ordinal.testbed.Ordinal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./ordinal cloud together} does with many instances, with few. */
@Tag("cluster")
class TogetherIT {
  private static final int INSTANCES = 30;

  @TempDir private Path folder;

  @Test
  void allSchedulersShareOneClusterWhileAgentsProgramsAndTheLeaderFail() throws Exception {
    Queue<String> said = new ConcurrentLinkedQueue<>();
    Result result =
        new Together(INSTANCES, Duration.ofMinutes(5), said::add).run(Ordinal.launcher(), folder);
    assertThat(result.violations()).isEmpty();
    assertThat(result.isDone()).as(String.join("\n", said)).isTrue();
    assertThat(result.yielded()).as("nothing else has made room").isPositive();
  }
}
