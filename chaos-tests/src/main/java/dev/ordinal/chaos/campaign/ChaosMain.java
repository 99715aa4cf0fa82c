package dev.ordinal.chaos.campaign;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import dev.ordinal.chaos.ageing.AgeingForm;
import dev.ordinal.chaos.ageing.AgeingHunt;
import dev.ordinal.chaos.ageing.AgeingRun;
import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.chaos.load.ClientDriver;
import dev.ordinal.common.Printable;
import dev.ordinal.local.Launcher;
import dev.ordinal.server.files.Folders;
import dev.ordinal.simulation.Revision;
import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The verb {@code chaos}: runs real replicas under faults. */
@Command(
    name = "ordinal chaos",
    description = {
      "Starts a store, injects faults while clients use it, and checks all answers to the clients.",
      "Each run writes a page into the folder of --report; later runs add to the same summary."
    },
    footer = {
      "",
      "Exit codes: 0 no run found an error, or all planted bugs were found; 1"
          + " otherwise; 2 wrong arguments; 3 no run found an error, but in one the machine"
          + " was overloaded."
    })
public final class ChaosMain extends Verb {
  private static final int UNSOUND = 1;
  private static final int UNCLEAR = 3;
  private static final int COMPLAINTS_SHOWN = 5;
  private static final int COMPLAINT_CHARS_MAX = 500;
  private static final List<String> AGEING_OPTIONS =
      List.of("--age", "--seed", "--report", "--planted-bugs");

  @Within(min = 1)
  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Number of runs; default ${DEFAULT-VALUE}.")
  private int runs = 1;

  @Within(min = 1)
  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "Seconds of faults in each run; default ${DEFAULT-VALUE}.")
  private int seconds = 30;

  @Option(
      names = "--faults",
      paramLabel = "NAME",
      split = ",",
      description = "Faults of each run; by default the four least used so far. See --list.")
  private List<String> faults = List.of();

  @Within(min = 3, max = 7)
  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Number of replicas; default ${DEFAULT-VALUE}.")
  private int nodes = 3;

  @Within(min = 1)
  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Number of clients, beside subscribers and mirrors; default ${DEFAULT-VALUE}.")
  private int clients = 8;

  @Within(min = Long.MIN_VALUE)
  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "Seed of the first run, plus 1 for each further run; random by default.")
  private @Nullable Long seed;

  @Option(
      names = "--report",
      paramLabel = "FOLDER",
      description = "Folder for the pages and the summary; default ${DEFAULT-VALUE}.")
  private Path report = Path.of("chaos-report");

  @Option(
      names = "--histories",
      description = "Also write the history of all operations in the formats of other checkers.")
  private boolean histories;

  @Option(
      names = "--etcd",
      description = "Clients use etcd's API on all replicas, instead of the native API.")
  private boolean etcd;

  @Option(
      names = "--python",
      paramLabel = "PROGRAM",
      description = "Clients use the Python package ordinal, in this interpreter, such as python3.")
  private @Nullable String python;

  @Option(
      names = "--driver",
      paramLabel = "PROGRAM",
      description = "Clients are copies of this driver, such as that of client/go/build-driver.")
  private @Nullable String driverProgram;

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description =
          "Run the replicas in containers of this image, built from the Dockerfile. This"
              + " adds faults such as power loss and lost packets. Needs a container engine, and"
              + " root on Linux.")
  private @Nullable String image;

  @Option(
      names = "--other-image",
      paramLabel = "NAME",
      description =
          "An image of another version; adds a fault that switches replicas between the two.")
  private @Nullable String otherImage;

  @Option(
      names = "--server-options",
      paramLabel = "OPTION",
      split = ",",
      description = "More options for the replicas, such as --leader-lease.")
  private List<String> serverOptions = List.of();

  @Option(
      names = "--planted-bugs",
      paramLabel = "NAME",
      arity = "0..1",
      fallbackValue = "",
      description =
          "Instead of normal runs, plant one bug after the other and check that each is found"
              + " within "
              + BugHunt.RUNS_MAX
              + " runs. NAME, such as M10, selects the bugs that start with it.")
  private @Nullable String plantedBugs;

  @Option(
      names = "--age",
      paramLabel = "full|short",
      arity = "0..1",
      fallbackValue = "full",
      description =
          "Instead of faults, run a year of a quiet store and a month of a busy one in compressed"
              + " time, and check that files, disk, heap and start time level off. The full form"
              + " takes minutes, the short one about a minute.")
  private @Nullable AgeingForm age;

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec spec;

  @Option(names = "--list", description = "Print the faults available with these options.")
  private boolean list;

  private ChaosMain() {}

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return CommandLines.of(new ChaosMain(), Failures.NONE_EXPECTED);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    long first = seed == null ? System.nanoTime() >>> 16 : seed;
    if (age != null) {
      return age(new AgeingRun(age, first, out())) ? 0 : UNSOUND;
    }
    Testbed testbed = testbed();
    if (list) {
      testbed
          .faults()
          .all()
          .forEach(fault -> out().printf("%-20s%s%n", fault.name(), fault.description()));
      return 0;
    }
    if (plantedBugs != null) {
      return new BugHunt(testbed, first, out()).run(bugs(plantedBugs)) == 0 ? 0 : UNSOUND;
    }
    ReportFolder reports = new ReportFolder(report, testbed.faults().all());
    List<Verdict> verdicts = new ArrayList<>();
    for (int run = 0; run < runs; run++) {
      Scenario scenario = scenario(first + run, testbed, reports);
      out().printf("run %d of %d: ./ordinal chaos %s%n", run + 1, runs, scenario);
      out().printf("  %s%n", scenario.processors());
      verdicts.add(carryOut(scenario, testbed, reports));
    }
    out().printf("%s; see %s%n", Verdict.tally(verdicts), report);
    if (verdicts.contains(Verdict.UNCLEAR)) {
      out().println("Repeat an unclear run with less other load, or with fewer --clients.");
    }
    if (verdicts.contains(Verdict.FAILED)) {
      return UNSOUND;
    }
    return verdicts.contains(Verdict.UNCLEAR) ? UNCLEAR : 0;
  }

  private List<PlantedBug> bugs(String prefix) {
    List<PlantedBug> all = PlantedBug.all();
    List<PlantedBug> chosen =
        all.stream().filter(bug -> bug.mutant().name().startsWith(prefix)).toList();
    if (chosen.isEmpty()) {
      throw usage(
          "no planted bug starts with %s; they are %s"
              .formatted(prefix, all.stream().map(PlantedBug::mutant).toList()));
    }
    return chosen;
  }

  /** Returns whether the run found no error, or all planted bugs. */
  private boolean age(AgeingRun run) throws IOException, InterruptedException {
    for (OptionSpec given : spec.commandLine().getParseResult().matchedOptions()) {
      if (!AGEING_OPTIONS.contains(given.longestName())) {
        throw usage(
            "%s is for runs under faults: leave it out with --age".formatted(given.longestName()));
      }
    }
    if (plantedBugs == null) {
      return run.run(Launcher::ofThisProgram, report).isEmpty();
    }
    List<Mutant> bugs = AgeingHunt.bugs(plantedBugs);
    if (bugs.isEmpty()) {
      throw usage(
          "no planted bug of --age starts with %s; they are %s"
              .formatted(plantedBugs, AgeingHunt.bugs("").stream().map(Mutant::name).toList()));
    }
    return new AgeingHunt(run, ChaosMain.class, Revision.checkout()).run(bugs) == 0;
  }

  private Testbed testbed() {
    if (etcd && (image != null || plantedBugs != null)) {
      throw usage("--etcd does not go with --image or --planted-bugs: leave one out");
    }
    ClientDriver driver = driver();
    if (driver != null) {
      check(driver);
    }
    if (image != null) {
      return new Testbed.Containers(image, otherImage, serverOptions);
    }
    if (otherImage != null) {
      throw usage("--other-image needs --image: versions are mixed in containers");
    }
    return new Testbed.Processes(serverOptions, etcd, driver);
  }

  private @Nullable ClientDriver driver() {
    if (python != null) {
      return ClientDriver.python(python);
    }
    return driverProgram == null ? null : ClientDriver.of(driverProgram);
  }

  private void check(ClientDriver driver) {
    String option = python == null ? "--driver" : "--python";
    if (python != null && driverProgram != null) {
      throw usage("--python does not go with --driver: leave one out");
    }
    if (etcd || image != null || plantedBugs != null) {
      throw usage(option + " does not go with --etcd, --image or --planted-bugs: leave one out");
    }
    try {
      driver.check();
    } catch (IllegalStateException unusable) {
      String needed = python == null ? "a client's driver" : "the package in client/python";
      throw usage("%s needs %s: %s".formatted(option, needed, unusable.getMessage()));
    }
  }

  private Scenario scenario(long number, Testbed testbed, ReportFolder reports) {
    try {
      Faults possible = testbed.faults();
      List<Fault> chosen =
          faults.isEmpty()
              ? Rotation.next(possible.all(), reports.strikes(), number)
              : faults.stream().map(possible::named).toList();
      return new Scenario(number, nodes, clients, seconds, chosen, testbed.words());
    } catch (IllegalArgumentException e) {
      throw usage(e.getMessage());
    }
  }

  private static String today() {
    return LocalDate.now(ZoneOffset.UTC).toString();
  }

  /** The replicas' folder stays unless the run passes. */
  private Verdict carryOut(Scenario scenario, Testbed testbed, ReportFolder reports)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("ordinal-chaos-");
    RunResult result;
    Path page;
    try (ChaosCluster cluster = testbed.start(scenario, folder)) {
      result = ChaosRun.run(scenario, cluster, driver(), step -> out().printf("  %s%n", step));
      List<Path> outputs = cluster.machines().stream().map(Machine::output).toList();
      if (histories) {
        reports.export(result);
      }
      page = reports.add(result, today(), Revision.of(Revision.checkout()), outputs);
    }
    out().printf("%n%s%n%n", new CheckTable(result.checks()).text());
    if (result.verdict() == Verdict.PASSED) {
      Folders.delete(folder);
      out().printf("  passed: %s%n", page);
    } else {
      print("WRONG", result.wrong());
      print("UNCLEAR", result.late());
      print("IDLE", result.idle());
      out().printf("  see %s; the replicas' folders are in %s%n", page, folder);
    }
    return result.verdict();
  }

  /** One bug can cause thousands of complaints. The page of the run has them all, in full. */
  private void print(String label, List<String> complaints) {
    for (String complaint : Iterables.limit(complaints, COMPLAINTS_SHOWN)) {
      out()
          .printf(
              "  %s %s%n",
              label, Ascii.truncate(Printable.line(complaint), COMPLAINT_CHARS_MAX, "…"));
    }
    if (complaints.size() > COMPLAINTS_SHOWN) {
      out().printf("  and %,d more%n", complaints.size() - COMPLAINTS_SHOWN);
    }
  }
}
