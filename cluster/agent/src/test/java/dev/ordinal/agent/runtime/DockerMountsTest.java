package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.network.FileSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerMountsTest {
  @ParameterizedTest
  @CsvSource({"/elsewhere, /files", "/files,"})
  void aLocalVolumeIsReportedUnlessItIsTheSource(String source, String hidden, @TempDir Path data)
      throws Exception {
    try (FaultyEngine engine = new FaultyEngine("none", FaultyEngine.Fault.FAILS);
        DockerRuntime runtime = engine.runtime(Duration.ofMinutes(1), data)) {
      DockerMounts mounts = new DockerMounts(runtime, data);
      Finding _ = mounts.check("fs-1", FileSource.mounted(source));
      assertThat(mounts.hiddenBy(Set.of("fs-1")).get("efs-fs-1")).isEqualTo(hidden);
      assertThat(mounts.hiddenBy(Set.of())).isEmpty();
    }
  }
}
