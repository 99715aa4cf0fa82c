package dev.ordinal.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testsupport.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The whole system, unharmed, in many different surroundings. */
@Tag("system")
class SystemSweepIT {
  /** Together with those of the planted bugs, these seeds reach every rare event. */
  private static final List<Long> RARE_SEEDS = List.of(2L, 10L, 18L, 49L, 192L, 238L, 304L, 366L);

  private static final int SEARCHED_MAX = 1_000;

  @Test
  void everyHistoryIsSoundUntilEverythingRareHasOccurred() {
    Set<RareEvent> missing = EnumSet.allOf(RareEvent.class);
    Stream.concat(RARE_SEEDS.stream(), SystemCheck.mutants().stream().map(Mutant::knownSeed))
        .distinct()
        .forEach(seed -> missing.removeAll(check(seed)));

    assertThat(missing).withFailMessage(() -> advice(missing)).isEmpty();
  }

  @Test
  @Tag("sweep")
  void everyHistoryIsSoundForUnusedSeeds() {
    Seeds.sweep(SystemSweepIT::check);
  }

  /** Returns the rare events of a sound run. */
  private static Set<RareEvent> check(long seed) {
    SystemRun run = SystemRun.of(seed, null);
    assertThat(run.wrong()).as("repeat it with: ./ordinal sim system --seed %s", seed).isEmpty();
    return run.sights();
  }

  private static String advice(Set<RareEvent> missing) {
    Set<RareEvent> left = EnumSet.copyOf(missing);
    List<Long> found = new ArrayList<>();
    for (long seed = 1; seed <= SEARCHED_MAX && !left.isEmpty(); seed++) {
      if (left.removeAll(check(seed))) {
        found.add(seed);
      }
    }
    return left.isEmpty()
        ? "no fixed seed reaches %s; add %s to RARE_SEEDS".formatted(missing, found)
        : "none of %s seeds reaches %s; let the simulator cause it".formatted(SEARCHED_MAX, left);
  }

  @Test
  void anotherJavaMachineWithOtherHashCodesSeesTheSame() throws Exception {
    List<String> command =
        PlainJvm.launcher(
                SystemMain.class, "-Xmx1g", "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2")
            .command(List.of("--seeds=5"));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(out).contains("digest %016x".formatted(SystemSweep.run(1, 5, _ -> {}).digest()));
  }
}
