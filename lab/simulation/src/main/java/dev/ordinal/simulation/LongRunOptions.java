package dev.ordinal.simulation;

import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a long run. */
final class LongRunOptions {
  private static final double SECONDS_AN_HOUR = 3_600;

  @Within.Decimal(min = 0.0001, max = 100_000)
  @Option(
      names = "--hours",
      paramLabel = "HOURS",
      converter = Grammar.Hours.class,
      description = {
        "Run for this many hours, such as 0.5, and write a report: first planted bugs, damaged logs"
            + " and crash points, then new seeds."
      })
  private double hours;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "With --hours: the report file; default ${DEFAULT-VALUE}.")
  private Path report = Path.of("simulator-report.md");

  @Option(
      names = "--checkout",
      paramLabel = "DIR",
      description =
          "With --hours: the sources that bugs are planted in; default is where the script"
              + " ordinal is.")
  private Path checkout = Revision.checkout();

  boolean given() {
    return hours != 0;
  }

  /**
   * Why the run cannot start; null if it can. Checked first, as hours of work must not end with an
   * unwritable file.
   */
  @Nullable String objection() {
    if (!Files.isDirectory(checkout.resolve("consensus/src/main/java"))) {
      return "--checkout must hold the sources of Ordinal, in which bugs are planted: "
          + checkout.toAbsolutePath().normalize();
    }
    Path folder = report.toAbsolutePath().getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      return "--report must be a file in a folder that exists, was " + report;
    }
    return null;
  }

  LongRun run(long firstSeed, int threads, Consumer<String> progress) {
    Duration length = Duration.ofSeconds(Math.round(hours * SECONDS_AN_HOUR));
    return LongRun.of(firstSeed, length, checkout, threads, progress);
  }

  /** Writes the report and returns its path. */
  Path write(LongRun run) throws IOException {
    String command =
        "./ordinal sim --hours %s --seed-from %d --report %s"
            .formatted(hours, run.firstSeed(), report);
    String day = LocalDate.now(ZoneOffset.UTC).toString();
    return Files.writeString(
        report, new LongRunText(run).markdown(command, Revision.of(checkout), day));
  }
}
