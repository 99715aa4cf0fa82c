package dev.ordinal.demo.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QosAuditTest {
  private static final NodePool NODES =
      NodePool.of("n%d", List.of(new NodeShape(4_000, 4_000, 1, "T4")));

  @ParameterizedTest
  @CsvSource({"BE, LS, 600, 1", "LS, LS, 600, 0", "LS, BE, 600, 0", "LS, BE, 400, 1"})
  void aTaskMayWaitOnlyForEqualAndHigherClasses(
      Qos running, Qos waiting, int gpuMilli, int faults) {
    Placement placed =
        new Placement(task("runs", running, 600), NODES.node(0), DeviceSet.of(List.of(0)));
    assertThat(QosAudit.faults(NODES, List.of(placed), List.of(task("waits", waiting, gpuMilli))))
        .hasSize(faults);
  }

  private static PendingTask task(String name, Qos qos, int gpuMilli) {
    return new PendingTask(name, new ResourceRequest(1_000, 1_000, 1, gpuMilli, List.of()), qos);
  }
}
