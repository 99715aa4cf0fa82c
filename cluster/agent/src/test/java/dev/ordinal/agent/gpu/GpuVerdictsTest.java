package dev.ordinal.agent.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GpuVerdictsTest {
  private static final long SECOND = 1_000_000_000;
  private static final List<String> IDS = List.of("0", "1");
  private static final GpuInventory SOUND = new FakeSmi(2).survey();
  private static final GpuInventory RESET =
      new FakeSmi(2).with(0, "gpu_recovery_action", "Reset").survey();

  private final GpuVerdicts verdicts = new GpuVerdicts(IDS);

  @Test
  void silenceChangesNoVerdictButNothingIsOfferedBeforeTheFirstAnswer() {
    verdicts.note(GpuInventory.SILENT, 0);
    assertThat(verdicts.exclusions()).containsOnlyKeys(IDS);
    assertThat(verdicts.faults(IDS)).isEmpty();

    verdicts.note(RESET, SECOND);
    verdicts.note(GpuInventory.SILENT, 3_600 * SECOND);
    assertThat(verdicts.exclusions()).containsOnlyKeys("0");
    assertThat(verdicts.losses(IDS)).isEmpty();
  }

  @Test
  void aGpuThatComesAndGoesStaysOutButStopsNoTask() {
    for (int round = 0; round < 10; round++) {
      verdicts.note(round % 2 == 0 ? RESET : SOUND, round * 10L * SECOND);
      assertThat(verdicts.exclusions()).containsOnlyKeys("0");
      assertThat(verdicts.losses(IDS)).isEmpty();
    }
    verdicts.note(SOUND, 100 * SECOND);
    assertThat(verdicts.exclusions()).isEmpty();
  }

  @Test
  void aGpuThatRelapsesStaysOutTwiceAsLongEachTime() {
    long now = 0;
    for (long hold = 15 * SECOND; hold <= 60 * SECOND; hold *= 2) {
      verdicts.note(RESET, now);
      verdicts.note(SOUND, now + hold - 1);
      assertThat(verdicts.exclusions()).containsOnlyKeys("0");
      now += hold;
      verdicts.note(SOUND, now);
      assertThat(verdicts.exclusions()).isEmpty();
    }
    verdicts.note(RESET, 3_600 * SECOND);
    verdicts.note(SOUND, 3_615 * SECOND);
    assertThat(verdicts.exclusions()).isEmpty();
  }

  @Test
  void onlyALastingFatalFaultStopsTasks() {
    GpuInventory upgraded = new FakeSmi(0).failing(18, "Driver/library version mismatch").survey();
    verdicts.note(upgraded, 0);
    verdicts.note(upgraded, 60 * SECOND);
    assertThat(verdicts.faults(IDS)).containsOnlyKeys(IDS);
    assertThat(verdicts.fatalFaults(IDS)).isEmpty();
    verdicts.note(RESET, 70 * SECOND);
    assertThat(verdicts.fatalFaults(IDS)).containsOnlyKeys("0");
    assertThat(verdicts.losses(IDS)).isEmpty();
    verdicts.note(RESET, 90 * SECOND);
    assertThat(verdicts.losses(IDS)).containsOnlyKeys("0");
  }

  @Test
  void anIndexThatShiftsDoesNotPassForTheLostGpu() {
    GpuInventory shifted = new FakeSmi(1).with(0, "uuid", "GPU-a1").survey();
    verdicts.note(SOUND, 0);
    verdicts.note(shifted, 10 * SECOND);
    verdicts.note(shifted, 30 * SECOND);
    assertThat(verdicts.losses(IDS)).containsOnlyKeys("0");
    assertThat(verdicts.faults(IDS).get("1")).contains("index has changed to 0");
  }
}
