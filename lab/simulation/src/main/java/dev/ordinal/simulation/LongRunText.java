package dev.ordinal.simulation;

import dev.ordinal.simulation.mutants.MutantHunt;
import dev.ordinal.simulation.trace.Coverage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The report of a long run, in Markdown. */
record LongRunText(LongRun run) {
  /** The default tick of a server. */
  private static final Duration TICK = Duration.ofMillis(10);

  /** No failure in n trials: with 95 % confidence, fewer than 3/n fail. */
  private static final double RULE_OF_THREE = 3;

  private static final int VIOLATION_CHARS = 60;

  /**
   * @param command that made the report
   * @param revision of the sources
   * @param day the date of the run
   */
  String markdown(String command, String revision, String day) {
    return String.join("\n", head(command, revision, day), wrong(), hunts(), coverage());
  }

  private String head(String command, String revision, String day) {
    SweepReport sweep = run.sweep();
    Trials trials = run.trials();
    return """
    # The simulator, for %s

    Made by `%s` on %s from revision %s.
    docs/internals/testing.md says what is simulated and how to replay a seed.

    | | |
    |---|---:|
    | seeds, from %d on | %,d |
    | violations | %,d |
    | events processed by replicas | %,d |
    | slots decided | %,d |
    | simulated time, at %d ms a tick | %.1f days |
    | seeds an hour | %,.0f |
    | damaged logs, and losses not seen | %,d, %,d |
    | runs with a crash at a step of a disk, and violations | %,d, %,d |
    | groups with a missing member, and the least share of work still done | %d, %.0f %% |
    """
        .formatted(
            length(run.took().toSeconds()),
            command,
            day,
            revision,
            run.firstSeed(),
            sweep.runs(),
            sweep.violations().size(),
            sweep.figures().events(),
            sweep.figures().decided(),
            TICK.toMillis(),
            sweep.figures().ticks() * (double) TICK.toMillis() / 86_400_000,
            sweep.runs() / run.seconds() * 3_600,
            trials.damage().size(),
            lossesNotSeen().count(),
            trials.crashes().runs(),
            trials.crashes().violations().size(),
            trials.absences().size(),
            100 * trials.leastShare());
  }

  private Stream<String> lossesNotSeen() {
    return run.trials().damage().stream().filter(wrong -> !wrong.isEmpty());
  }

  /** What was violated; if nothing was, how much that proves. */
  private String wrong() {
    List<String> lines = new ArrayList<>();
    Stream.of(run.sweep(), run.trials().crashes())
        .flatMap(sweep -> sweep.smallest().stream())
        .map(run -> "- **%s**: `%s`".formatted(run.broken(), run.recipe().command()))
        .forEach(lines::add);
    lossesNotSeen().map("- "::concat).forEach(lines::add);
    run.trials().absences().stream()
        .filter(absences -> !absences.isKept())
        .map(absences -> "- a missing member costs too much: " + absences)
        .forEach(lines::add);
    if (run.sweep().violations().isEmpty()) {
      lines.addFirst("");
      lines.addFirst(
          String.format(
              "No violation in that many: with 95 %% confidence, fewer than %.0f seeds in a"
                  + " million show one.",
              Math.ceil(RULE_OF_THREE / run.sweep().runs() * 1e6)));
    }
    return String.join("\n", lines) + "\n";
  }

  private String hunts() {
    List<MutantHunt> hunts = run.trials().hunts();
    StringBuilder text = new StringBuilder("## Planted bugs\n\n");
    text.append(
        "%d of %d were found.%n"
            .formatted(hunts.stream().filter(hunt -> !hunt.survived()).count(), hunts.size()));
    if (run.trials().huntsLeft() > 0) {
      text.append("There was no time to look for %d more.%n".formatted(run.trials().huntsLeft()));
    }
    text.append(
        "\n| planted bug | found by seed | within | what it violated |\n|---|---:|---:|---|\n");
    for (MutantHunt hunt : hunts) {
      text.append(
          "| %s | %s | %s | %s |%n"
              .formatted(
                  hunt.mutant().name(),
                  hunt.survived() ? "**never**" : "%,d".formatted(hunt.seeds()),
                  "%,d".formatted(hunt.mutant().seedsMax()),
                  shortened(hunt.violation())));
    }
    return text.toString();
  }

  private String coverage() {
    StringBuilder text =
        new StringBuilder("## What occurred\n\n| what | how often |\n|---|---:|\n");
    Coverage coverage = run.sweep().coverage();
    coverage.counts().forEach((name, count) -> text.append(row(name, "%,d".formatted(count))));
    coverage.missing().forEach(name -> text.append(row(name, "**never**")));
    return text.toString();
  }

  private static String row(String name, String value) {
    return "| %s | %s |%n".formatted(name, value);
  }

  private static String length(long seconds) {
    return seconds < 3_600
        ? "%d minutes".formatted(seconds / 60)
        : "%.1f hours".formatted(seconds / 3_600.0);
  }

  private static String shortened(String violation) {
    String line = violation.lines().findFirst().orElse("").replace("|", "\\|");
    return line.length() <= VIOLATION_CHARS ? line : line.substring(0, VIOLATION_CHARS) + "…";
  }
}
