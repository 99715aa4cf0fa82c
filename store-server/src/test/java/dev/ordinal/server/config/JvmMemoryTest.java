package dev.ordinal.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.store.StateMemory;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmMemoryTest {
  private static final long MIB = 1 << 20;

  @Test
  void tooLittleMemoryIsRefusedWithWhatToType() {
    assertThat(jvm(192, 48, 512).plan(Profile.SMALL, null, 0).totalMib()).isEqualTo(512);
    assertRefused(jvm(192, 128, 4096), null, "ORDINAL_JAVA_OPTS=-Xmx1008m");
    assertRefused(jvm(1024, 48, 4096), null, "MaxDirectMemorySize=128m");
    assertRefused(jvm(1024, 128, 512), null, "container has 512 MiB; give it more");
    assertRefused(
        jvm(1024, 256, 8192), 4096L, "--memory of 4096 MiB needs at least 1536 MiB of heap");
    assertRefused(jvm(2048, 256, 4096), 8192L, "container has 4096 MiB; give less");
  }

  @Test
  void aReplicaNeverPlansForMoreThanItsContainerHas() {
    for (Long asked : Arrays.asList(null, 512L)) {
      assertThatThrownBy(() -> jvm(240, 48, 511).plan(Profile.SMALL, asked, 512))
          .hasMessageContainingAll("needs 512 MiB", "container has 511 MiB; give it more");
    }
    assertThatThrownBy(() -> jvm(320, 48, 512).plan(Profile.SMALL, 640L, 0))
        .hasMessageContaining("container has 512 MiB; give less");
  }

  @Test
  void aHeapBeyondThePlanIsNamed() {
    MemoryPlan plan = MemoryPlan.of(Profile.SMALL);
    assertThat(jvm(240, 48, 512).excess(plan)).isEmpty();
    assertThat(jvm(320, 48, 512).excess(plan).orElseThrow()).contains("320 MiB", "allows 240 MiB");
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
    assertThat(jvm(2048, 256, 65_536).plan(Profile.SMALL, null, 16_384).totalMib())
        .isEqualTo(16_384);
    assertThat(jvm(640, 256, 65_536).plan(Profile.SMALL, null, 16_384).totalMib())
        .isBetween(1312L, 1313L);
    assertThat(jvm(192, 48, 8192).plan(Profile.SMALL, null, 2048).totalMib()).isEqualTo(512);
  }

  @ParameterizedTest
  @ValueSource(longs = {512, 513, 700, 1024, 2048, 4096, 16_384, 262_144})
  void theLimitsOfAllPartsTogetherAreTheTotal(long totalMib) {
    MemoryPlan plan = new MemoryPlan(totalMib);
    StateMemory state = plan.state();
    long clientBytes = plan.clients().heapBytesMax();

    assertThat(plan.heapMaxMib() + plan.directMib() + plan.overheadMib())
        .isEqualTo(totalMib - state.offHeapBytes() / MIB);
    assertThat(plan.clients().unsentBytesMax()).isLessThan(plan.directMib() * MIB);
    assertThat(state.heapBytes() - state.cacheBytes() + plan.placerBytes() + clientBytes)
        .isLessThan(plan.heapMaxMib() * MIB * 7 / 8);
  }

  @Test
  void threadsDoNotGrowWithTheMachineBeyondTheMemory() {
    assertThat(MemoryPlan.of(Profile.SMALL).clientThreads(1)).isEqualTo(1);
    assertThat(MemoryPlan.of(Profile.SMALL).clientThreads(256)).isEqualTo(4);
    assertThat(MemoryPlan.of(Profile.LARGE).clientThreads(256)).isEqualTo(16);
  }
}
