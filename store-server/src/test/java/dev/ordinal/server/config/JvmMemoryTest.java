package dev.ordinal.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.server.rpc.subscribe.PoolFeed;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JvmMemoryTest {
  private static final long MIB = 1 << 20;
  private static final long SESSIONS_AND_POOL_CACHE_BYTES = (32 + 8) * MIB;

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

  @ParameterizedTest
  @CsvSource({"SMALL, 470", "SMALL, 488", "SMALL, 511", "LARGE, 1960"})
  void theCachesShrinkToFitAMachineSomewhatBelowTheLeast(Profile profile, long machineMib) {
    MemoryPlan least = MemoryPlan.of(profile);
    JvmMemory jvm = jvm(least.heapMaxMib(), least.directMib(), machineMib);
    for (Long asked : Arrays.asList(null, least.totalMib())) {
      MemoryPlan plan = jvm.plan(profile, asked, least.totalMib());
      long cacheMib = plan.state().offHeapBytes() / MIB;

      assertThat(plan.heapMaxMib() + plan.directMib() + plan.overheadMib() + cacheMib)
          .isEqualTo(machineMib);
      assertThat(plan.clients()).isEqualTo(least.clients());
      assertThat(jvm.excess(plan)).isEmpty();
      assertThat(jvm.shortage(plan).orElseThrow())
          .contains("has %d MiB of the %d MiB".formatted(machineMib, least.totalMib()))
          .endsWith("shrink to %d MiB; give it more".formatted(cacheMib));
    }
  }

  @Test
  void aMachineThatTheCachesCannotFitIsNamedAndAFarSmallerOneIsRefused() {
    JvmMemory small = jvm(240, 48, 384);
    assertThat(small.shortage(small.plan(Profile.SMALL, null, 512)).orElseThrow())
        .contains("shrink to 24 MiB", "may still take 440 MiB");
    JvmMemory enough = jvm(240, 48, 512);
    assertThat(enough.shortage(enough.plan(Profile.SMALL, null, 512))).isEmpty();
    for (Long asked : Arrays.asList(null, 512L)) {
      assertThatThrownBy(() -> jvm(240, 48, 383).plan(Profile.SMALL, asked, 512))
          .hasMessageContainingAll("needs 512 MiB", "container has 383 MiB; give it more");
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

    assertThat(plan.heapMaxMib() + plan.directMib() + plan.overheadMib())
        .isEqualTo(totalMib - state.offHeapBytes() / MIB);
    assertThat(plan.clients().unsentBytesMax()).isLessThan(plan.directMib() * MIB);
  }

  @ParameterizedTest
  @CsvSource({"SMALL, 512", "SMALL, 640", "SMALL, 2048", "LARGE, 2048", "LARGE, 16384"})
  void thePlacerYieldsToTheOtherPartsOfTheHeap(Profile profile, long totalMib) {
    MemoryPlan plan = new MemoryPlan(totalMib);
    long heap = plan.heapMaxMib() * MIB;
    long least = plan.placerBytes(heap);
    assertThat(plan.placerBytes(reserved(plan, profile, 2))).isEqualTo(8 * least);

    long reserved = reserved(plan, profile, 256);
    long clients = plan.clients().heapBytesMax() + PoolFeed.BYTES_MAX;
    assertThat(reserved + replicated(profile) + least).isLessThan(heap);
    assertThat(reserved + clients + least).isLessThan(heap);
    for (long others = reserved; others + least <= heap / 8 * 7; others += MIB) {
      assertThat(others + plan.placerBytes(others)).isLessThanOrEqualTo(heap / 8 * 7);
    }
  }

  /** The manual names these sizes. */
  @ParameterizedTest
  @CsvSource({"SMALL, 1024", "LARGE, 3072"})
  void aLargerHeapHoldsAllPartsAtTheirLimitsAtOnce(Profile profile, long leastMib) {
    for (long totalMib = leastMib; totalMib <= 4_096; totalMib += 128) {
      MemoryPlan plan = new MemoryPlan(totalMib);
      long clients = plan.clients().heapBytesMax() + PoolFeed.BYTES_MAX;
      long others = reserved(plan, profile, 256) + replicated(profile) + clients;
      assertThat(others + plan.placerBytes(others))
          .as("%d MiB", totalMib)
          .isLessThanOrEqualTo(plan.heapMaxMib() * MIB / 8 * 7);
    }
  }

  private static long reserved(MemoryPlan plan, Profile profile, int processors) {
    return plan.bufferBytes(plan.clientThreads(processors))
        + ServerConfig.Consensus.DEFAULT.queue().bytesMax()
        + profile.horizon().bytesMax();
  }

  private static long replicated(Profile profile) {
    return LeaseBounds.of(profile.horizon()).bytesMax() + SESSIONS_AND_POOL_CACHE_BYTES;
  }

  @Test
  void threadsDoNotGrowWithTheMachineBeyondTheMemory() {
    assertThat(MemoryPlan.of(Profile.SMALL).clientThreads(1)).isEqualTo(1);
    assertThat(MemoryPlan.of(Profile.SMALL).clientThreads(256)).isEqualTo(4);
    assertThat(MemoryPlan.of(Profile.LARGE).clientThreads(256)).isEqualTo(16);
  }
}
