package dev.ordinal.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.store.StateMemory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmMemoryTest {
  private static final long MIB = 1 << 20;

  @Test
  void tooLittleMemoryIsRefusedWithWhatToType() {
    assertThat(jvm(192, 48, 512).plan(Profile.SMALL, null, 0).totalMib()).isEqualTo(512);
    assertRefused(jvm(192, 128, 4096), null, "ORDINAL_JAVA_OPTS=-Xmx1280m");
    assertRefused(jvm(1024, 48, 4096), null, "MaxDirectMemorySize=128m");
    assertRefused(jvm(1024, 128, 512), null, "container has 512 MiB; give it more");
    assertRefused(
        jvm(1024, 256, 8192), 4096L, "--memory of 4096 MiB needs at least 1536 MiB of heap");
    assertRefused(jvm(2048, 256, 4096), 8192L, "container has 4096 MiB; give less");
  }

  private static JvmMemory jvm(long heapMib, long directMib, long machineMib) {
    return new JvmMemory(heapMib * MIB, directMib * MIB, machineMib * MIB);
  }

  private static void assertRefused(JvmMemory memory, @Nullable Long askedMib, String advice) {
    assertThatThrownBy(() -> memory.plan(Profile.LARGE, askedMib, 0))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining(advice);
  }

  @Test
  void theDefaultYieldsToASmallerJvm() {
    assertThat(jvm(2560, 256, 65_536).plan(Profile.SMALL, null, 16_384).totalMib())
        .isEqualTo(16_384);
    assertThat(jvm(640, 256, 65_536).plan(Profile.SMALL, null, 16_384).totalMib())
        .isBetween(1024L, 1026L);
    assertThat(jvm(192, 48, 8192).plan(Profile.SMALL, null, 2048).totalMib()).isEqualTo(512);
  }

  @ParameterizedTest
  @ValueSource(longs = {512, 513, 700, 1024, 2048, 4096, 16_384, 262_144})
  void thePartsOfAPlanFitIntoItsTotalAndUseMostOfIt(long totalMib) {
    MemoryPlan plan = new MemoryPlan(totalMib);
    StateMemory state = plan.state();

    assertThat(state.heapBytes()).isLessThanOrEqualTo(plan.heapMib() * MIB / 2);
    assertThat(plan.heapMib() + plan.directMib() + state.offHeapBytes() / MIB)
        .isBetween(totalMib * 7 / 10, totalMib - 120);
  }

  @Test
  void threadsDoNotGrowWithTheMachineBeyondTheMemory() {
    assertThat(MemoryPlan.of(Profile.SMALL).clientThreads(1)).isEqualTo(1);
    assertThat(MemoryPlan.of(Profile.SMALL).clientThreads(256)).isEqualTo(4);
    assertThat(MemoryPlan.of(Profile.LARGE).clientThreads(256)).isEqualTo(16);
  }
}
