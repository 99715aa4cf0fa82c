package dev.ordinal.demo.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.placement.GpuRequirements;
import org.junit.jupiter.api.Test;

class WorkloadLimitsTest {
  @Test
  void theReaderAcceptsTheModelsThatATaskDefinitionHolds() {
    assertThat(WorkloadReader.MODELS_LENGTH_MAX).isEqualTo(GpuRequirements.MODELS_LENGTH_MAX);
  }
}
