package dev.ordinal.simulation;

import com.google.common.util.concurrent.Futures;
import dev.ordinal.simulation.damage.DamagedLog;
import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.MutantHunt;
import dev.ordinal.simulation.mutants.Mutants;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The checks of a long run before it runs new seeds. Each kind may use a share of the time, half of
 * it in total.
 *
 * @param hunts for planted bugs
 * @param damage the findings for damaged logs: a text for each, empty if it behaved correctly
 * @param crashes runs with a crash at a step of a disk
 * @param absences groups with a missing member
 */
record Trials(
    List<MutantHunt> hunts, List<String> damage, SweepReport crashes, List<Throughput> absences) {
  private static final int DAMAGED_LOGS = 1_000;
  private static final int GROUPS = 6;

  Trials {
    hunts = List.copyOf(hunts);
    damage = List.copyOf(damage);
    absences = List.copyOf(absences);
  }

  /**
   * @param length of the whole run
   * @param firstSeed of the damaged logs
   * @param checkout the sources in which bugs are planted
   */
  static Trials of(
      Duration length, long firstSeed, Path checkout, int threads, Consumer<String> progress) {
    Duration share = length.dividedBy(12);
    progress.accept("looking for %d planted bugs".formatted(planted()));
    List<MutantHunt> hunts = hunt(new TimeBox(length.dividedBy(4)), checkout, threads);
    progress.accept("damaging %d logs".formatted(DAMAGED_LOGS));
    List<String> damage = damage(new TimeBox(share), firstSeed);
    progress.accept("ending processes at every step of a disk");
    SweepReport crashes = crash(new TimeBox(share), threads);
    progress.accept("leaving out one member after the other");
    return new Trials(hunts, damage, crashes, leaveOut(new TimeBox(share)));
  }

  private static int planted() {
    return Mutants.ofConsensus().size() + Mutants.ofLogs().size();
  }

  private static List<MutantHunt> hunt(TimeBox time, Path checkout, int threads) {
    Map<Mutant, Class<? extends LongFunction<String>>> checks = new LinkedHashMap<>();
    Mutants.ofConsensus().forEach(mutant -> checks.put(mutant, SeedCheck.class));
    Mutants.ofLogs().forEach(mutant -> checks.put(mutant, DamagedLog.class));
    List<Future<List<MutantHunt>>> hunts = new ArrayList<>();
    try (ExecutorService hunters = Executors.newFixedThreadPool(threads)) {
      checks.forEach((mutant, check) -> {
        int index = hunts.size();
        hunts.add(
            hunters.submit(() ->
                time.allows(index) ? List.of(MutantHunt.of(mutant, checkout, check)) : List.of()));
      });
    }
    return hunts.stream().flatMap(hunt -> Futures.getUnchecked(hunt).stream()).toList();
  }

  private static List<String> damage(TimeBox time, long firstSeed) {
    return LongStream.range(firstSeed, firstSeed + DAMAGED_LOGS)
        .takeWhile(seed -> time.allows(seed - firstSeed))
        .mapToObj(new DamagedLog())
        .toList();
  }

  private static SweepReport crash(TimeBox time, int threads) {
    List<Recipe> runs =
        Stream.of(CrashPoints.COMMANDS, CrashPoints.CHANGES)
            .flatMap(script -> CrashPoints.of(script).stream())
            .toList();
    return Sweep.run(
        IntStream.range(0, runs.size()).takeWhile(time::allows).mapToObj(runs::get).iterator(),
        threads,
        _ -> {});
  }

  private static List<Throughput> leaveOut(TimeBox time) {
    return LongStream.rangeClosed(1, GROUPS)
        .takeWhile(seed -> time.allows(seed - 1))
        .mapToObj(Throughput::of)
        .toList();
  }

  /** The number of planted bugs that there was no time for. */
  int huntsLeft() {
    return planted() - hunts.size();
  }

  /** The smallest share of work that any group did with a missing member. */
  double leastShare() {
    return absences.stream().mapToDouble(Throughput::leastShare).min().orElse(1);
  }

  /** Whether all checks succeeded. */
  boolean succeeded() {
    return hunts.stream().noneMatch(MutantHunt::survived)
        && damage.stream().allMatch(String::isEmpty)
        && crashes.violations().isEmpty()
        && absences.stream().allMatch(Throughput::isKept);
  }
}
