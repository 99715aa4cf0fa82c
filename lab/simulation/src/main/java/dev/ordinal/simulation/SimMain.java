package dev.ordinal.simulation;

import com.google.common.collect.Iterators;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code sim}: simulates the consensus core, or replays one seed. */
@Command(
    name = "ordinal sim",
    subcommands = ExploreVerb.class,
    description = {
      "Runs the consensus core with simulated time, network and disks, and checks every invariant"
          + " after every step. A seed determines everything that happens."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every invariant held",
      "1:a violation, with its replay command, or a planted bug that was not found",
      "2:wrong usage"
    },
    footer =
        "%n'ordinal sim system' simulates whole systems, with journal, sessions and subscriptions.")
public final class SimMain extends Verb {
  private static final int VIOLATED = 1;

  @Mixin private SeedOptions seeds = new SeedOptions(1_000);

  @Within(min = 1)
  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Number of parallel runs; default is one for each processor.")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Within(min = Long.MIN_VALUE)
  @Option(
      names = "--luck",
      paramLabel = "L",
      description = "With --seed: draw other events under the same conditions.")
  private long luck = 0;

  @Within(min = 0)
  @Option(
      names = "--with",
      paramLabel = "NAME=N",
      split = ",",
      description = "With --seed: override conditions drawn by the seed.")
  private Map<String, Long> changed = Map.of();

  @Option(
      names = "--lasting",
      description =
          "End each run with faults that stay, and require a healthy majority to commit in time.")
  private boolean lasting;

  @Mixin private LongRunOptions longRun = new LongRunOptions();

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  private SimMain() {}

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return CommandLines.of(new SimMain(), Failures.NONE_EXPECTED);
  }

  @Override
  public Integer call() throws IOException {
    Long seed = seeds.replayed();
    if (seed != null) {
      return replay(ofKind(new Recipe(seed, luck, changed)));
    }
    if (luck != 0 || !changed.isEmpty()) {
      throw usage("--luck and --with change the run of one seed; name it with --seed");
    }
    if (lasting && longRun.given()) {
      throw usage("--hours runs no lasting faults; give --lasting a number of --seeds instead");
    }
    return longRun.given() ? runLong() : sweep();
  }

  private Recipe ofKind(Recipe recipe) {
    return lasting ? recipe.lasting() : recipe;
  }

  private int runLong() throws IOException {
    String objection = longRun.objection();
    if (objection != null) {
      throw usage(objection);
    }
    LongRun run = longRun.run(seeds.first(), threads, this::showProgress);
    err().println();
    String verdict = run.succeeded() ? "every invariant held" : "SOMETHING IS WRONG";
    int violations = run.sweep().violations().size();
    Path report = longRun.write(run);
    long runs = run.sweep().runs();
    out().printf("%s: %d seeds, %d violations; %s%n", verdict, runs, violations, report);
    return run.succeeded() ? 0 : VIOLATED;
  }

  private int sweep() {
    long start = System.nanoTime();
    Iterator<Recipe> recipes =
        Iterators.transform(Recipe.seeds(seeds.first(), seeds.count()), this::ofKind);
    SweepReport report = Sweep.run(recipes, threads, this::showProgress);
    double seconds = (System.nanoTime() - start) / 1e9;
    err().println();
    SweepText text = new SweepText(report, seconds);
    out().println(json ? text.json() : text.table());
    return report.violations().isEmpty() ? 0 : VIOLATED;
  }

  private int replay(Recipe recipe) {
    PrintWriter out = out();
    requireConditions(recipe);
    SeedRun run = SeedRun.of(recipe, new Coverage(), json ? null : out::println);
    Violation violation = run.violation();
    Figures figures = run.figures();
    if (json) {
      List<SeedRun> violations = violation == null ? List.of() : List.of(run);
      SweepReport report = new SweepReport(1, figures, violations, List.of(), new Coverage());
      out.println(new SweepText(report, 0).json());
    } else {
      out.printf(
          "seed %d: %d events, %d slots decided, %d operations before calm, digest %016x%n",
          recipe.seed(), figures.events(), figures.decided(), figures.served(), figures.digest());
      out.println(
          violation == null ? "every invariant held" : "VIOLATION " + violation.getMessage());
    }
    return violation == null ? 0 : VIOLATED;
  }

  private void requireConditions(Recipe recipe) {
    try {
      recipe.conditions();
    } catch (IllegalArgumentException e) {
      throw usage("--with: " + e.getMessage());
    }
  }
}
