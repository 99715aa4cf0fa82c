package dev.ordinal.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The whole system, unharmed, in many different surroundings. */
@Tag("system")
class SystemSweepIT {
  private static final int SEEDS_MAX = 1_000;
  private static final int STEP = 25;

  @Test
  void everyHistoryIsSoundUntilEverythingRareHasOccurred() {
    Set<RareEvent> missing = EnumSet.allOf(RareEvent.class);
    for (int done = 0; !missing.isEmpty(); done += STEP) {
      assertThat(done).as("seeds without %s", missing).isLessThan(SEEDS_MAX);
      missing.retainAll(sweep(done + 1, STEP).missing());
    }
  }

  @Tag("long")
  @Test
  void everyHistoryIsSoundInAThousandOtherRuns() {
    assertThat(sweep(SEEDS_MAX + 1, SEEDS_MAX).missing()).isEmpty();
  }

  private static SystemSweep sweep(long from, long seeds) {
    long start = System.nanoTime();
    SystemSweep sweep = SystemSweep.run(from, seeds, _ -> {});
    String text = sweep.text((System.nanoTime() - start) / 1e9);
    assertThat(sweep.wrong()).as(text).isEmpty();
    return sweep;
  }

  @Test
  void anotherJavaMachineWithOtherHashCodesSeesTheSame() throws Exception {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=2",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            SystemMain.class.getName(),
            "--seeds=5");
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(out).contains("digest %016x".formatted(SystemSweep.run(1, 5, _ -> {}).digest()));
  }
}
