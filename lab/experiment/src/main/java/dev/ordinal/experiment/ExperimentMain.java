package dev.ordinal.experiment;

import dev.ordinal.experiment.packing.PackingVerb;
import dev.ordinal.experiment.scale.ScaleVerb;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal experiment}: measures many schedulers on one state, in virtual time. */
@Command(
    name = "ordinal experiment",
    version = Verb.VERSION,
    subcommands = {ScaleVerb.class, PackingVerb.class},
    description = {
      "Measures schedulers that share a cluster, in virtual time but with real placement and"
          + " transactions, and writes a report. Equal seeds give equal figures on every machine.",
      "lab/experiment/README.md explains the figures."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:measured, and the report is written",
      "2:wrong arguments, or the report cannot be written",
      "70:an internal error"
    })
public final class ExperimentMain extends Verb {
  private static final int UNUSABLE = 2;

  /** The longest runs need 600 MB each, and the launcher allows 3 GB. */
  private static final int THREADS_USUALLY_MAX = 4;

  @Option(names = "--quick", description = "Fewer and shorter runs: seconds instead of minutes.")
  private boolean quick;

  @Within(min = 1, max = 1_000)
  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Number of runs for each point; default is 1.")
  private @Nullable Integer seeds;

  @Within.Decimal(min = 0.1, max = 1_000)
  @Option(
      names = "--hours",
      paramLabel = "HOURS",
      converter = Grammar.Hours.class,
      description = {
        "Virtual hours of each run for omega.csv; default is 1, or half an hour with --quick. The"
            + " paper has up to 168."
      })
  private @Nullable Double hours;

  @Within(min = 1)
  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Number of runs at a time; default is one for each processor, at most 4.")
  private int threads = Math.min(THREADS_USUALLY_MAX, Runtime.getRuntime().availableProcessors());

  @Option(
      names = "--report",
      paramLabel = "FOLDER",
      defaultValue = "experiment-report",
      description = "Where the report goes; default is ${DEFAULT-VALUE}.")
  private Path report = Path.of("experiment-report");

  @Option(
      names = "--openb",
      paramLabel = "FOLDER",
      defaultValue = "${env:ORDINAL_OPENB}",
      description =
          "Adds no tables: it only checks the folder, and names the commands that use the openb"
              + " trace. Default is ORDINAL_OPENB.")
  private @Nullable Path openb;

  private ExperimentMain() {}

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return CommandLines.of(new ExperimentMain(), ExperimentMain::exitCode);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Extent extent = extent();
    requireFolders();
    Workers workers = new Workers(threads, err());
    List<Chapter> chapters = new ArrayList<>();
    chapters.addAll(Conflicts.measure(extent, workers));
    chapters.add(Architectures.measure(extent, workers));
    chapters.add(OmegaRuns.measure(extent, workers));
    chapters.add(Remedies.measure(extent, workers));
    Path page = new Report(command(), chapters).write(report);
    for (Chapter chapter : chapters) {
      out().println(chapter.title());
      chapter.findings().forEach(finding -> out().println("  " + finding));
    }
    out().println("report: " + page);
    return 0;
  }

  /** Checks the folders before the long runs begin. */
  private void requireFolders() throws IOException {
    if (openb != null && !Files.isDirectory(openb)) {
      throw usage("--openb or ORDINAL_OPENB must name a folder, and there is none at " + openb);
    } else if (openb != null) {
      err()
          .printf(
              "The report does not use the trace in %s (--openb or ORDINAL_OPENB). Give its files"
                  + " to 'ordinal experiment packing' or 'ordinal replay'.%n",
              openb);
    }
    Files.createDirectories(report);
  }

  private Extent extent() {
    Extent extent = quick ? Extent.QUICK : Extent.FULL;
    int wanted = seeds == null ? extent.seeds() : seeds;
    double omegaHours = hours == null ? extent.omega().hours() : hours;
    return extent.withSeeds(wanted).withHours(omegaHours);
  }

  /** The command with those options that the figures depend on. */
  private String command() {
    return "./ordinal experiment%s --seeds %d%s"
        .formatted(
            quick ? " --quick" : "", extent().seeds(), hours == null ? "" : " --hours " + hours);
  }

  private static OptionalInt exitCode(Exception failure) {
    return failure instanceof IOException ? OptionalInt.of(UNUSABLE) : OptionalInt.empty();
  }
}
