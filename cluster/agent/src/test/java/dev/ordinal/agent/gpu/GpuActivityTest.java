package dev.ordinal.agent.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.gpu.GpuActivity.Load;
import dev.ordinal.agent.gpu.GpuActivity.Memory;
import dev.ordinal.agent.gpu.GpuActivity.User;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GpuActivityTest {
  private static final GpuInventory BUSY = busy("3000").survey();

  private static FakeSmi busy(String used) {
    return new FakeSmi(2).with(0, "utilization.gpu", "80").with(0, "memory.used", used);
  }

  private static User task(String... ids) {
    return new User(List.of(ids), Set.of(1L, 2L), busy("500").survey(), Set.of());
  }

  private static GpuActivity sample(GpuInventory gpus, Memory... processes) {
    return new GpuActivity(gpus, List.of(processes), Set.of(99L), List.of());
  }

  @Test
  void aTaskHasTheSumOfItsProcessesAndGpus() {
    GpuActivity sample =
        sample(
            BUSY,
            new Memory("GPU-a0", 1, 100L),
            new Memory("GPU-a0", 2, 20L),
            new Memory("GPU-a1", 2, 3L));
    assertThat(sample.needsLoads(task("0", "GPU-a1"))).isFalse();
    assertThat(sample.of(task("0", "GPU-a1"))).contains(new GpuUse(800L, 123));
    assertThat(sample.of(task("0", "7"))).isEmpty();
  }

  @Test
  void theUseOfAnotherProcessIsNotTheTasks() {
    assertThat(sample(BUSY, new Memory("GPU-a0", 3, 2_600L)).of(task("0")))
        .contains(new GpuUse(0L, 0));
  }

  @Test
  void theLoadOfASharedGpuIsDividedOrUnknown() {
    GpuActivity sample = sample(BUSY, new Memory("GPU-a0", 1, 100L), new Memory("GPU-a0", 3, 7L));
    assertThat(sample.needsLoads(task("0"))).isTrue();
    assertThat(sample.of(task("0"))).contains(new GpuUse(null, 100));
    assertThat(sample.with(List.of(new Load("0", 1, 30), new Load("0", 3, 90))).of(task("0")))
        .contains(new GpuUse(200L, 100));
  }

  @Test
  void withoutProcessFiguresOnlyALoneTaskHasWhatCameSinceItsStart() {
    GpuActivity foreignIds = sample(BUSY, new Memory("GPU-a0", 99, 3_000L));
    for (GpuActivity each :
        List.of(foreignIds, sample(BUSY), sample(BUSY, new Memory("GPU-a0", 1, null)))) {
      assertThat(each.of(task("0"))).contains(new GpuUse(800L, 2_500));
    }
    assertThat(foreignIds.of(new User(List.of("0"), Set.of(), BUSY, Set.of())))
        .contains(new GpuUse(0L, 0));
    assertThat(foreignIds.of(new User(List.of("0"), Set.of(), BUSY, Set.of("0")))).isEmpty();
  }

  @Test
  void migAndUnifiedMemoryStillHaveFiguresByProcess() {
    Memory process = new Memory("GPU-a0", 1, 700L);
    assertThat(sample(new FakeSmi(1).split().survey(), process).of(task("MIG-m0", "0:1")))
        .contains(new GpuUse(null, 700));
    assertThat(sample(busy("[N/A]").survey(), process).of(task("0")))
        .contains(new GpuUse(800L, 700));
  }
}
