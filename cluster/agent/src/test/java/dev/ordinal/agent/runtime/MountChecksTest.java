package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.manager.network.FileSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountChecksTest {
  @ParameterizedTest
  @CsvSource({"/elsewhere, /files", "/files,"})
  void aLocalVolumeIsReportedUnlessItIsTheSource(String source, String hidden, @TempDir Path data)
      throws Exception {
    AtomicInteger results = new AtomicInteger();
    try (FaultyEngine engine = new FaultyEngine("none", FaultyEngine.Fault.FAILS);
        DockerRuntime runtime = engine.runtime(Duration.ofMinutes(1), data)) {
      MountChecks checks = new MountChecks(runtime, results::incrementAndGet);
      checks.advance(Map.of("fs-1", FileSource.mounted(source)));
      await().until(() -> results.get() > 0);

      assertThat(checks.failed().get("efs-fs-1")).isEqualTo(hidden);
      checks.advance(Map.of());
      assertThat(checks.failed()).isEmpty();
    }
  }
}
