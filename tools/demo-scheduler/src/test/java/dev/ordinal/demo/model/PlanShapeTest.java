package dev.ordinal.demo.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PlanShapeTest {
  @Test
  void theMoreAlternativesTheFewerTasksInATransaction() {
    assertThat(shape(1_000, 1).batch()).isEqualTo(1_000);
    assertThat(shape(100, 10).batch()).isEqualTo(100);
    assertThatThrownBy(() -> shape(101, 10)).hasMessageContaining("batch", "100", "101");
  }

  private static PlanShape shape(int batch, int alternatives) {
    return new PlanShape(Detection.RESOURCE, CommitMode.INCREMENTAL, batch, alternatives);
  }
}
