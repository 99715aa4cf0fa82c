package dev.ordinal.replay.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordinal.scheduler.chain.GpuNeed;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PressureTest {
  private static final Trace TRACE =
      new Trace(
          "test",
          List.of(),
          LongStream.range(0, 100).mapToObj(PressureTest::task).toList(),
          Trace.NEVER,
          List.of());

  @Test
  void skippingAndCompressingMoveArrivalsAndKeepDurations() {
    assertThat(new Pressure(Duration.ofSeconds(970), 4, 1, false).applyTo(TRACE, 1).tasks())
        .extracting(TraceTask::name, TraceTask::arrival, TraceTask::duration)
        .containsExactly(
            tuple("t97", 0L, 7_000L), tuple("t98", 3_000L, 7_000L), tuple("t99", 5_000L, 7_000L));
  }

  @Test
  void theLoadSetsTheNumberOfTasksAndTheSeedChoosesThem() {
    for (double load : new double[] {0.25, 1.3, 3}) {
      Pressure pressure = new Pressure(Duration.ZERO, 1, load, false);
      Trace loaded = pressure.applyTo(TRACE, 1);

      assertThat(loaded.tasks())
          .extracting(TraceTask::name)
          .hasSize((int) (100 * load))
          .doesNotHaveDuplicates();
      assertThat(loaded)
          .isEqualTo(pressure.applyTo(TRACE, 1))
          .isNotEqualTo(pressure.applyTo(TRACE, 2));
    }
  }

  @Test
  void noTasksAndTooManyAreRefused() {
    assertThatThrownBy(() -> new Pressure(Duration.ofDays(1), 1, 1, false).applyTo(TRACE, 1))
        .hasMessageContaining("990 s after the first");
    assertThatThrownBy(() -> new Pressure(Duration.ZERO, 1, 1e9, false).applyTo(TRACE, 1))
        .hasMessageContaining("at most 200,000 tasks");
  }

  private static TraceTask task(long number) {
    return new TraceTask(
        "t" + number,
        "LS",
        0,
        new Demand(1, 1, GpuNeed.NONE),
        400_000 + number * 10_000,
        7_000,
        null,
        Terms.PLAIN);
  }
}
