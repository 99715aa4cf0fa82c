package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameworkDefaultsTest {
  @Test
  void aShareLimitsTheFrameworksThatWouldTakeTheDevice() {
    assertThat(FrameworkDefaults.ofProcess(Map.of("ORDINAL_GPU_SHARE", "0.5"), false, ""))
        .isEqualTo(
            Map.of("XLA_PYTHON_CLIENT_MEM_FRACTION", "0.45", "TF_FORCE_GPU_ALLOW_GROWTH", "true"));
    assertThat(FrameworkDefaults.ofProcess(Map.of(), false, "")).isEmpty();
    assertThat(FrameworkDefaults.ofProcess(Map.of(), true, ""))
        .containsEntry("XLA_PYTHON_CLIENT_PREALLOCATE", "false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"XLA_PYTHON_CLIENT_MEM_FRACTION", "XLA_CLIENT_MEM_FRACTION"})
  void theTasksOwnFractionStandsAlone(String name) {
    assertThat(
            FrameworkDefaults.ofProcess(Map.of("ORDINAL_GPU_SHARE", "0.5", name, "0.1"), false, ""))
        .containsOnlyKeys("TF_FORCE_GPU_ALLOW_GROWTH");
  }

  @Test
  void aProcessGetsOnlyTheDriversFolderOfTheAgentsLibraries(@TempDir Path folder)
      throws IOException {
    Files.createFile(folder.resolve("libcuda.so.1"));
    String path = folder.resolve("other") + ":" + folder;
    assertThat(FrameworkDefaults.ofProcess(Map.of(), false, path))
        .isEqualTo(Map.of("LD_LIBRARY_PATH", folder.toString()));
    assertThat(FrameworkDefaults.ofProcess(Map.of("LD_LIBRARY_PATH", "/own"), false, path))
        .isEmpty();
  }
}
