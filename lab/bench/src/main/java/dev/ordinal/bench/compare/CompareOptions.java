package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.CompetingScheduler;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What is compared, and for how long. */
final class CompareOptions {
  private static final int KEYS_MAX = 1_000_000;
  private static final List<Integer> REPLICAS = List.of(1, 3, 5);
  private static final long SEED = 1;

  @Option(
      names = "--rows",
      split = ",",
      paramLabel = "ROW",
      completionCandidates = RowIds.class,
      description =
          "Rows of the table: ${COMPLETION-CANDIDATES} (default: all but steady-early, put-10m,"
              + " long-lived, single-*, placer-* and those with 64 or 256 schedulers).")
  private List<String> rows = List.of();

  @Option(
      names = "--systems",
      split = ",",
      paramLabel = "SYSTEM",
      description =
          "Systems to measure: ordinal and etcd (the default); postgresql and valkey,"
              + " which run only the rows of placements; ordinal-etcd, which is"
              + " Ordinal with the client of etcd; etcd-plain, which is etcd without tuning; and"
              + " ordinal-untrained, which ignores the training data of the AOT cache.")
  private List<String> systems = List.of();

  @Within(min = 1, max = 100)
  @Option(
      names = "--windows",
      paramLabel = "N",
      defaultValue = "7",
      description = "Times that each row is measured, in turn (default: ${DEFAULT-VALUE}).")
  private int windows;

  @Within(min = 1, max = 3_600)
  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      defaultValue = "3",
      description = "Length of each window (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Within(min = 0, max = 3_600)
  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      defaultValue = "20",
      description = "Seconds of load when a system has been started (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Within(min = 0, max = 3_600)
  @Option(
      names = "--row-warm-up",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "Seconds of load before each row (default: as --warm-up).")
  private @Nullable Integer rowWarmUpSeconds;

  @Within(min = 1, max = 64)
  @Option(
      names = "--connections",
      split = ",",
      paramLabel = "N",
      defaultValue = "1,6,16",
      description =
          "Numbers of connections to try in the rows that have one client. Each system"
              + " is measured with its best (default: ${DEFAULT-VALUE}).")
  private List<Integer> connections = List.of();

  @Within(min = 1, max = CompetingScheduler.BATCH_MAX)
  @Option(
      names = "--batches",
      split = ",",
      paramLabel = "N",
      defaultValue = "2,8,32,128",
      description =
          "Numbers of tasks that a scheduler places at a time, cut to 2,048 for all schedulers"
              + " together. Each system is measured with its best (default: ${DEFAULT-VALUE}).")
  private List<Integer> batches = List.of();

  @Within(min = 0, max = 100)
  @Option(
      names = "--round-trip",
      paramLabel = "MILLIS",
      converter = Grammar.Millis.class,
      defaultValue = "0",
      description = "Round trip to add between the replicas, such as 2ms (default: none).")
  private int roundTripMillis;

  @Option(
      names = "--plot",
      paramLabel = "FILE",
      description = "Draw the rates of the rows of schedulers into this SVG file.")
  private @Nullable Path plot;

  @Within(min = 1, max = 3_600)
  @Option(
      names = "--trial-seconds",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      defaultValue = "2",
      description =
          "Length of each trial of connections, batches and variants (default: ${DEFAULT-VALUE}).")
  private int trialSeconds;

  @Within(min = 1)
  @Option(
      names = "--memory",
      paramLabel = "MIB",
      converter = Grammar.LongMebibytes.class,
      description = "Memory of each replica of Ordinal, as for the verb server, such as 2GiB.")
  private @Nullable Long memory;

  @Within(min = 1_000, max = 10_000_000)
  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = "10000",
      description =
          "Keys in each store, in rows without a number of their own (default: ${DEFAULT-VALUE}):"
              + " 1,000 to 1,000,000, or to 10,000,000 with --systems ordinal.")
  private int keys;

  @Within(min = 8, max = 65_536)
  @Option(
      names = "--value-bytes",
      paramLabel = "BYTES",
      converter = Grammar.Bytes.class,
      defaultValue = "256",
      description = "Size of each value, 8 to 65,536 (default: ${DEFAULT-VALUE}).")
  private int valueBytes;

  @Within(min = 1, max = 5)
  @Option(
      names = "--replicas",
      paramLabel = "N",
      defaultValue = "3",
      description = "Replicas of each system: 1, 3 or 5 (default: ${DEFAULT-VALUE}).")
  private int replicas;

  @Within(min = 0, max = 100_000_000)
  @Option(
      names = "--prior-commits",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Commits in each system before anything is measured (default: ${DEFAULT-VALUE})."
              + " After 4,200,000 Ordinal removes old versions all the time.")
  private int priorCommits;

  @Mixin private ProgramOptions programs = new ProgramOptions();

  @Mixin private ScenarioOptions placing = new ScenarioOptions();

  /** For the help. */
  static final class RowIds implements Iterable<String> {
    private static final List<String> ALL =
        Arrays.stream(BenchRow.values()).map(BenchRow::id).toList();

    @Override
    public Iterator<String> iterator() {
      return ALL.iterator();
    }
  }

  /** What is wrong with the options, in words; empty if nothing is. */
  List<String> problems(List<String> systemsHere) {
    List<String> problems = new ArrayList<>();
    unknown(problems, "--rows", rows, RowIds.ALL);
    unknown(problems, "--systems", systems, systemsHere);
    if (!REPLICAS.contains(replicas)) {
      problems.add("--replicas must be 1, 3 or 5, was " + replicas);
    }
    if (keys > KEYS_MAX && !isOrdinalAlone()) {
      problems.add("--keys above %,d needs --systems ordinal, was %,d".formatted(KEYS_MAX, keys));
    }
    problems.addAll(programs.problems());
    if (roundTripMillis > 0 && replicas == 1) {
      problems.add("--round-trip needs more than one replica");
    }
    if (plot != null && rows().stream().noneMatch(BenchRow::places)) {
      problems.add("--plot needs a row of schedulers: add placements to --rows");
    }
    if (plot != null && (Files.isDirectory(plot) || !Files.isDirectory(plot.resolveSibling(".")))) {
      problems.add("--plot must name a file in a folder that exists, was '%s'".formatted(plot));
    } else if (plot != null && !plot.toString().matches("(?i).*\\.svg")) {
      problems.add("--plot must end in .svg, was '%s'".formatted(plot));
    }
    problems.addAll(placing.problems(rows()));
    return problems;
  }

  private static void unknown(
      List<String> problems, String option, List<String> given, List<String> allowed) {
    given.stream()
        .filter(each -> !allowed.contains(each))
        .forEach(each ->
            problems.add(
                "%s must be one of %s, was '%s'"
                    .formatted(option, String.join(", ", allowed), each)));
  }

  /** The rows that were named, and that none of the chosen systems can do, in words. */
  List<String> impossibleRows(Map<String, Set<BenchRow>> rowsBySystem) {
    Set<BenchRow> impossible = rows.isEmpty() ? new LinkedHashSet<>() : new LinkedHashSet<>(rows());
    rowsBySystem.forEach((system, possible) -> {
      if (wants(system)) {
        impossible.removeAll(possible);
      }
    });
    return impossible.stream()
        .map(row -> "no chosen system can do the row %s: add ordinal to --systems".formatted(row))
        .toList();
  }

  private boolean isOrdinalAlone() {
    return Set.copyOf(systems).equals(Set.of(OrdinalSystem.NAME));
  }

  /** In the order of the table: by their keys, which only grow. Schedulers come last. */
  List<BenchRow> rows() {
    return Arrays.stream(BenchRow.values())
        .filter(row -> rows.isEmpty() ? row.isDefault() : rows.contains(row.id()))
        .sorted(
            Comparator.comparing(BenchRow::places)
                .thenComparingInt(row -> row.isSteady() ? 0 : row.keys(keys)))
        .toList();
  }

  /**
   * The chosen rows among the {@code possible} ones of {@code system}. A peer that was named also
   * runs the rows that Ordinal's own rows of schedulers are compared with.
   */
  Set<BenchRow> rows(String system, Set<BenchRow> possible) {
    Set<BenchRow> chosen = EnumSet.noneOf(BenchRow.class);
    for (BenchRow row : rows()) {
      if (possible.contains(row)) {
        chosen.add(row);
      } else if (row.places() && systems.contains(system) && possible.contains(row.ofOthers())) {
        chosen.add(row.ofOthers());
      }
    }
    return chosen;
  }

  /** If {@code system} was named: the chosen rows that it cannot run and the reasons, in words. */
  List<String> omissions(TestedSystem system) {
    Set<BenchRow> running = rows(system.name(), system.workloads());
    return rows().stream()
        .filter(row -> systems.contains(system.name()))
        .filter(row -> !running.contains(row) && !running.contains(row.ofOthers()))
        .collect(
            Collectors.groupingBy(
                system::whyNot,
                TreeMap::new,
                Collectors.mapping(BenchRow::id, Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(why ->
            "%s is not measured in %s: %s".formatted(system.name(), why.getValue(), why.getKey()))
        .toList();
  }

  /** Whether {@code system} was chosen, and has a row to do. */
  boolean starts(String system, Set<BenchRow> possible) {
    return wants(system) && !rows(system, possible).isEmpty();
  }

  private boolean wants(String system) {
    return systems.isEmpty()
        ? !system.equals(OrdinalSystem.NAME_AS_ETCD) && !Ratio.REFERENCES.contains(system)
        : systems.contains(system);
  }

  SystemSetup setup(PeerDelay delay, Map<String, String> variant) {
    return new SystemSetup(replicas, programs.bySystem(), memoryText(), delay, variant);
  }

  /** What a store holds during {@code row}. */
  RandomRows randomRows(BenchRow row) {
    return new RandomRows(row.keys(keys), valueBytes, SEED + row.id().hashCode());
  }

  RandomRows steadyRows() {
    return RandomRows.steady(SEED);
  }

  RandomRows largeRows() {
    return RandomRows.large(SEED);
  }

  /** The batches to choose from in a row of schedulers, the largest first. */
  List<Integer> batches(BenchRow row) {
    if (row.placesSingly()) {
      return List.of(1);
    }
    return batches.stream()
        .map(batch -> Math.min(batch, CompetingScheduler.TASKS_UNDER_WAY_MAX / row.clients()))
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /** The connections to choose from; empty if {@code row} has no choice. */
  List<Tuning> trials(BenchRow row) {
    List<Tuning> candidates = candidates(row);
    return candidates.size() > 1 ? candidates : List.of();
  }

  /** The settings of {@code row} until trials have chosen: the middle candidate. */
  Tuning tuning(BenchRow row) {
    List<Tuning> candidates = candidates(row);
    return candidates.get(candidates.size() / 2);
  }

  private List<Tuning> candidates(BenchRow row) {
    return row.spreadsOverConnections()
        ? connections.stream()
            .map(each -> Math.min(each, row.inFlight()))
            .distinct()
            .sorted()
            .map(each -> new Tuning(each, 1))
            .toList()
        : List.of(new Tuning(row.clients(), 1));
  }

  ScenarioOptions placing() {
    return placing;
  }

  Duration roundTrip() {
    return Duration.ofMillis(roundTripMillis);
  }

  Optional<Path> plot() {
    return Optional.ofNullable(plot);
  }

  int trialSeconds() {
    return trialSeconds;
  }

  int rowWarmUpSeconds() {
    return rowWarmUpSeconds == null ? warmUpSeconds : rowWarmUpSeconds;
  }

  int windows() {
    return windows;
  }

  int seconds() {
    return seconds;
  }

  int warmUpSeconds() {
    return warmUpSeconds;
  }

  int priorCommits() {
    return priorCommits;
  }

  ComparisonReport.Conditions conditions() {
    return new ComparisonReport.Conditions(
        Runtime.getRuntime().availableProcessors(),
        replicas,
        keys,
        valueBytes,
        priorCommits,
        warmUpSeconds,
        windows,
        seconds,
        rowWarmUpSeconds(),
        memoryText(),
        roundTripMillis);
  }

  private @Nullable String memoryText() {
    return memory == null ? null : memory + "MiB";
  }
}
