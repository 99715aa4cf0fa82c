package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.gpu.GpuUse;
import dev.ordinal.agent.runtime.UseCounters;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UseTallyTest {
  private static final long SECOND = 1_000_000_000;

  private static UseTally sampled(boolean isAdopted, long kernelPeak) {
    UseTally tally = new UseTally(0, isAdopted);
    tally.add(10 * SECOND, new UseCounters(10 * SECOND, 40 << 20, kernelPeak << 20));
    tally.addGpus(10 * SECOND, new GpuUse(800L, 900));
    tally.add(40 * SECOND, new UseCounters(25 * SECOND, 20 << 20, kernelPeak << 20));
    tally.addGpus(40 * SECOND, new GpuUse(400L, 100));
    return tally;
  }

  @Test
  void meansAreWeightedByTimeAndThePeakOfTheKernelCounts() {
    assertThat(sampled(false, 0).cpu()).contains(512L);
    assertThat(sampled(false, 0).totals())
        .isEqualTo(new TaskTotals(25_000L, 1_024L, 25L, 40L, 500L, 900L));
    assertThat(sampled(false, 70).totals().peakMemory()).isEqualTo(70);
  }

  @Test
  void afterARestartOfTheAgentOnlyTheKernelKnowsAPeak() {
    assertThat(sampled(true, 0).totals())
        .isEqualTo(new TaskTotals(25_000L, null, 25L, null, 500L, null));
    assertThat(sampled(true, 70).totals().peakMemory()).isEqualTo(70);
  }

  @Test
  void whatWasNeverSampledIsUnknown() {
    UseTally tally = new UseTally(0, false);
    assertThat(tally.totals()).isEqualTo(TaskTotals.UNKNOWN);

    assertThat(tally.end(SECOND, new UseCounters(SECOND / 2, 0, 0), true))
        .isEqualTo(new TaskTotals(500L, 512L, null, null, null, null));
  }

  @Test
  void workAfterTheLastSampleIsNotGuessed() {
    UseCounters idle = new UseCounters(25 * SECOND, 0, 0);
    UseCounters busy = new UseCounters(33 * SECOND, 0, 0);

    assertThat(sampled(false, 0).end(49 * SECOND, idle, false)).isEqualTo(TaskTotals.UNKNOWN);
    assertThat(sampled(false, 0).end(41 * SECOND, idle, false).peakMemory()).isEqualTo(40);
    assertThat(sampled(false, 0).end(49 * SECOND, idle, true).peakMemory()).isEqualTo(40);
    assertThat(sampled(false, 0).end(49 * SECOND, busy, true).peakMemory()).isNull();
  }

  @Test
  void timeGoesOnAfterACounterHasFallen() throws InterruptedException {
    Iterator<Integer> readings = List.of(100, 50, 110, 1, 2, 12).iterator();
    CountedRun run =
        new CountedRun(() -> Optional.of(new UseCounters(readings.next(), 1, 0)), Optional.empty());

    for (int expected : List.of(100, 100, 110, 110, 110, 120)) {
      assertThat(run.read().orElseThrow().cpuNanos()).isEqualTo(expected);
    }
  }
}
