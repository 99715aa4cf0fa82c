package dev.ordinal.agent.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SmiDriverTest {
  private static String verdict(GpuInventory found, String id) {
    return found.isConclusive()
        ? found.fault(id).map(fault -> fault.isFatal() ? "lost" : "closed").orElse("sound")
        : "unknown";
  }

  @ParameterizedTest
  @CsvSource({
    "gpu_recovery_action, Reset, lost",
    "gpu_recovery_action, Reboot, lost",
    "gpu_recovery_action, Drain P2P, closed",
    "gpu_recovery_action, Drain and Reset, closed",
    "gpu_recovery_action, Recover IMEX Domain, closed",
    "gpu_recovery_action, [N/A], sound",
    "gpu_recovery_action, N/A, sound",
    "gpu_recovery_action, [Unknown Error], sound",
    "utilization.gpu, [GPU requires reset], lost",
    "memory.used, [GPU is lost], lost",
    "uuid, [Unknown Error], lost",
    "memory.used, [Unknown Error], closed",
    "utilization.gpu, [Not Supported], sound",
    "memory.used, [Insufficient Permissions], sound",
    "remapped_rows.failure, Yes, closed",
    "remapped_rows.failure, 1, closed",
    "remapped_rows.failure, No, sound",
    "remapped_rows.pending, Yes, closed",
    "retired_pages.pending, Yes, closed",
    "ecc.errors.uncorrected.volatile.total, 2, closed",
    "ecc.errors.uncorrected.volatile.total, 0, sound",
    "compute_mode, Prohibited, closed",
    "compute_mode, Exclusive_Process, sound",
    "mig.mode.current, Enabled, closed",
    "mig.mode.current, Disabled, sound"
  })
  void aValueConcernsOnlyItsGpu(String field, String value, String expected) {
    GpuInventory found = new FakeSmi(2).with(0, field, value).survey("GPU-a0", "GPU-a1");
    assertThat(verdict(found, "GPU-a0")).isEqualTo(expected);
    assertThat(verdict(found, "GPU-a1")).isEqualTo("sound");
  }

  @ParameterizedTest
  @CsvSource({
    "0, unknown",
    "2, unknown",
    "3, unknown",
    "4, unknown",
    "13, unknown",
    "127, unknown",
    "137, unknown",
    "6, lost",
    "8, lost",
    "10, lost",
    "15, lost",
    "9, closed",
    "12, closed",
    "18, closed",
    "255, closed"
  })
  void withoutRowsTheExitCodeDecides(int code, String expected) {
    GpuInventory found = new FakeSmi(0).failing(code, "It went wrong").survey("0");
    assertThat(verdict(found, "0")).isEqualTo(expected);
    assertThat(found.complaint()).contains("It went wrong", "exit code " + code);
  }

  @ParameterizedTest
  @ValueSource(ints = {15, 255})
  void aLostGpuThatHidesTheWholeListTakesNoOtherWithIt(int code) {
    FakeSmi smi = new FakeSmi(2).failing(code, "Unable to determine the device handle for GPU0");
    smi.gpus.removeFirst();
    smi.listsAny = false;
    GpuInventory found = smi.survey("GPU-a0", "GPU-a1");
    assertThat(verdict(found, "GPU-a0")).isEqualTo("lost");
    assertThat(verdict(found, "GPU-a1")).isEqualTo("sound");
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 10})
  void anExitCodeAboutAListedGpuIsTracedToIt(int code) {
    FakeSmi smi = new FakeSmi(2).failing(code, "");
    smi.alone.put("1", new SmiAnswer(code, ""));
    GpuInventory found = smi.survey("0", "1");
    assertThat(verdict(found, "0")).isEqualTo("sound");
    assertThat(verdict(found, "1")).isEqualTo("closed");
  }

  @Test
  void aLostGpuWhoseOwnQueryHangsIsStillLost() {
    FakeSmi smi = new FakeSmi(2).failing(15, "Unable to determine the device handle for GPU0");
    smi.gpus.removeFirst();
    smi.alone.put("GPU-a0", SmiAnswer.SILENT);
    GpuInventory found = smi.survey("GPU-a0", "GPU-a1");
    assertThat(verdict(found, "GPU-a0")).isEqualTo("lost");
    assertThat(verdict(found, "GPU-a1")).isEqualTo("sound");
  }

  @Test
  void theOnlyGpuIsLostAlsoIfItsRowSaysSo() {
    assertThat(verdict(new FakeSmi(1).with(0, "uuid", "[GPU is lost]").survey("0"), "0"))
        .isEqualTo("lost");
  }

  @Test
  void aCorruptedInforomOnlyWarns() {
    GpuInventory found = new FakeSmi(1).failing(14, "WARNING: infoROM is corrupted").survey("0");
    assertThat(verdict(found, "0")).isEqualTo("sound");
    assertThat(found.state()).isEqualTo(GpuInventory.State.WARNED);
  }

  @Test
  void anOlderDriverIsAskedForTheFieldsThatItHas() {
    FakeSmi smi = new FakeSmi(2).with(1, "retired_pages.pending", "Yes");
    smi.unknownFields.addAll(List.of("gpu_recovery_action", "remapped_rows.pending"));
    assertThat(verdict(smi.survey(), "0")).isEqualTo("sound");
    assertThat(verdict(smi.survey(), "1")).isEqualTo("closed");
  }

  @Test
  void migDevicesHaveAModelAndMemoryAndShareTheFaultOfTheirGpu() {
    FakeSmi smi = new FakeSmi(1).split();
    List<String> parts = List.of("MIG-m0", "0:1");
    assertThat(smi.survey().model(parts)).contains("NVIDIA-A100-SXM4-40GB-MIG-3g.20gb");
    assertThat(smi.survey().memoryMib(parts)).contains(20_480L);
    assertThat(verdict(smi.survey(), "0:1")).isEqualTo("sound");
    assertThat(verdict(smi.survey(), "MIG-destroyed")).isEqualTo("lost");
    assertThat(verdict(smi.with(0, "gpu_recovery_action", "Reset").survey(), "0:1"))
        .isEqualTo("lost");
  }

  @Test
  void anIntegratedGpuNeedsNeitherMemoryNorAUuid() {
    GpuInventory found =
        new FakeSmi(1).with(0, "memory.total", "[N/A]").with(0, "uuid", "[N/A]").survey();
    assertThat(verdict(found, "0")).isEqualTo("sound");
    assertThat(found.memoryMib(List.of("0"))).isEmpty();
    assertThat(found.hasUnifiedMemory(List.of("0"))).isTrue();
  }

  @Test
  void processesAreReadPastMessagesAndMissingValues() throws InterruptedException {
    String apps = "Unable to determine the device handle\nGPU-a1, 41, 600\nGPU-a1, 42, [N/A]\n";
    assertThat(new SmiDriver(_ -> new SmiAnswer(15, apps)).processes())
        .containsExactly(
            new GpuActivity.Memory("GPU-a1", 41, 600L), new GpuActivity.Memory("GPU-a1", 42, null));

    String loads =
        """
        # gpu         pid   type     sm    mem    enc    dec    jpg    ofa    command
        # Idx           #    C/G      %      %      %      %      %      %    name
            0          -     -      -      -      -      -      -      -    -
            1         41   C+G     87     41      -      -      -      -    python
            1         42     C      -      -      -      -      -      -    python
        """;
    assertThat(new SmiDriver(_ -> new SmiAnswer(0, loads)).loads())
        .containsExactly(new GpuActivity.Load("1", 41, 87));
  }

  @Test
  void aProcessGetsAnIndexOnlyWhileCudaCountsAlike() {
    assertThat(new FakeSmi(2).survey().cudaName("GPU-a1")).isEqualTo("1");
    assertThat(new FakeSmi(2).with(0, "compute_mode", "Prohibited").survey().cudaName("GPU-a1"))
        .isEqualTo("1");
    assertThat(new FakeSmi(2).with(0, "gpu_recovery_action", "Reset").survey().cudaName("GPU-a1"))
        .isEqualTo("GPU-a1");
    assertThat(new FakeSmi(2).failing(15, "").survey().cudaName("GPU-a1")).isEqualTo("GPU-a1");
    assertThat(new FakeSmi(2).survey().outdated().cudaName("GPU-a1")).isEqualTo("GPU-a1");
    assertThat(new FakeSmi(2).split().survey().cudaName("GPU-a1")).isEqualTo("GPU-a1");
    assertThat(new FakeSmi(2).split().survey().cudaName("0:0")).isEqualTo("MIG-m0");
  }
}
