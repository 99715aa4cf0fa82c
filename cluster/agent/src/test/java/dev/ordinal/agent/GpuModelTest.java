package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GpuModelTest {
  private static final String ANSWER =
      "0, GPU-a, Tesla T4\n1, GPU-b, Tesla T4\n2, GPU-c, NVIDIA TITAN X (Pascal)\n";

  @Test
  void theModelIsThatOfTheOfferedGpus() {
    assertThat(GpuModel.parse(ANSWER, List.of("GPU-a", "1"))).contains("Tesla-T4");
    assertThat(GpuModel.parse(ANSWER, List.of("2"))).contains("NVIDIA-TITAN-X-Pascal");
  }

  @Test
  void mixedOrUnknownGpusHaveNoModel() {
    assertThat(GpuModel.parse(ANSWER, List.of("1", "2"))).isEmpty();
    assertThat(GpuModel.parse(ANSWER, List.of("1", "GPU-x"))).isEmpty();
    assertThat(GpuModel.parse("No devices were found", List.of("0"))).isEmpty();
  }
}
