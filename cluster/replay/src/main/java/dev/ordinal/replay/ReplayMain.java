package dev.ordinal.replay;

import dev.ordinal.batch.model.Job;
import dev.ordinal.cli.StoreFailures;
import dev.ordinal.common.Amount;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.replay.measure.Measures;
import dev.ordinal.replay.measure.Report;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.play.Conditions;
import dev.ordinal.replay.play.Contender;
import dev.ordinal.replay.play.Player;
import dev.ordinal.replay.play.PolicyFile;
import dev.ordinal.replay.play.PolicyProcess;
import dev.ordinal.replay.report.ReportJson;
import dev.ordinal.replay.report.ReportPage;
import dev.ordinal.replay.report.ReportText;
import dev.ordinal.replay.source.RecordedSpan;
import dev.ordinal.replay.trace.SharingSettings;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ordinal replay}. */
@Command(
    name = "ordinal replay",
    version = Verb.VERSION,
    description = {
      "Plays a trace against schedulers on a simulated cluster, and compares them.",
      "The trace is in files, or a span of a real cluster, which is only read."
    })
public final class ReplayMain extends Verb {
  /** A strong reference keeps the level set. The verb reports errors better than gRPC's log. */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private static final String COMPETING = "competing";

  /** No custom job scheduler can have one of these names. */
  private static final List<String> OF_THE_CLUSTER =
      List.of(
          Job.SCHEDULER,
          Entitlement.RUN_TASK,
          Entitlement.OF_SERVICE.scheduler(),
          Entitlement.OF_DAEMON.scheduler());

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec command;

  @Parameters(
      paramLabel = "FILE.java",
      arity = "0..*",
      description =
          "Your schedulers. Each has a method 'static Policy policy()'"
              + " or 'static JobPolicy policy()'.")
  private List<Path> sources = List.of();

  @Option(
      names = "--exec",
      paramLabel = "COMMAND",
      description =
          "A job scheduler in any language, such as 'python3 policy.py'. It reads states and"
              + " writes plans as JSON lines. Repeat the option for several.")
  private List<String> programs = List.of();

  @Option(
      names = "--exec-timeout",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      defaultValue = "1m",
      description = "The real time that such a command has for each plan. Default: 1m.")
  private Duration timeout = Duration.ZERO;

  @Option(
      names = "--scheduler",
      split = ",",
      paramLabel = "NAME",
      description = "Shipped schedulers: " + Contender.SHIPPED + "; or none. Default: batch.")
  private List<String> shipped = List.of("batch");

  @Option(
      names = "--compete",
      description = "Add a run in which all schedulers share the cluster, and get tasks in turn.")
  private boolean compete;

  @Within.Time(min = "0s", max = "1d")
  @Option(
      names = "--checkpoint",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      description =
          "A suspended or preempted task keeps its progress, and each restart costs this time,"
              + " such as 30s or 0. Default: it runs again from its start.")
  private @Nullable Duration restartCost;

  @Option(names = "--faults", description = "Inject faults by --seed, and audit each transaction.")
  private boolean faults;

  @Within(min = Long.MIN_VALUE)
  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "The same seed gives the same result (default: ${DEFAULT-VALUE}).")
  private long seed = 1;

  @Option(names = "--json", description = "Print one JSON object instead of the table.")
  private boolean json;

  @Option(
      names = "--page",
      paramLabel = "FILE",
      description = "Also write an HTML page with plots.")
  private @Nullable Path page;

  @Mixin private FileOptions files = new FileOptions();
  @Mixin private SharingOptions sharing = new SharingOptions();
  @Mixin private SpanOptions span = new SpanOptions();

  private ReplayMain() {}

  public static void main(String[] args) {
    GRPC.setLevel(Level.OFF);
    FatalErrors.endTheProcess();
    System.exit(commandLine().execute(args));
  }

  public static CommandLine commandLine() {
    return CommandLines.of(new ReplayMain(), new StoreFailures());
  }

  @Override
  public Integer call() throws IOException {
    checkOptions();
    Played played;
    try (ProgressLine progress = new ProgressLine(err())) {
      played = replay(progress);
    }
    Report report = measure(played, Extent.of(json));
    out().println(json ? ReportJson.of(report) : ReportText.of(report));
    out().flush();
    if (page != null) {
      Files.writeString(page, ReportPage.of(measure(played, Extent.BRIEF)));
    }
    return 0;
  }

  private record Played(Trace trace, List<RunHistory> runs) {}

  private Report measure(Played played, Extent extent) {
    int classes = extent.choose(Integer.MAX_VALUE, Measures.CLASSES_SHOWN);
    return Measures.of(played.trace(), seed, played.runs(), classes);
  }

  private void checkOptions() {
    Optional<String> ofFiles = givenOption("files");
    Optional<String> ofSpan = givenOption("span");
    if (ofFiles.isPresent() && ofSpan.isPresent()) {
      throw usage(
          "%s is for a trace in files, and %s for a real cluster; leave one out"
              .formatted(ofFiles.get(), ofSpan.get()));
    }
    if (programs.isEmpty()
        && command.commandLine().getParseResult().hasMatchedOption("--exec-timeout")) {
      throw usage("--exec-timeout has no effect without --exec; leave it out");
    } else if (timeout.toSeconds() < 1) {
      throw usage("--exec-timeout is 1s or more, not %dms".formatted(timeout.toMillis()));
    }
    if (page != null && !String.valueOf(page).matches("(?is).*\\.html?")) {
      throw usage(
          "--page overwrites its file, so the name must end in .html, was '%s'".formatted(page));
    }
    if (page != null
        && (Files.isDirectory(page)
            || !Files.isWritable(page.toAbsolutePath().resolveSibling("")))) {
      throw usage("--page cannot write '%s'; name a file in a folder that exists".formatted(page));
    }
  }

  private Optional<String> givenOption(String mixin) {
    return Objects.requireNonNull(command.mixins().get(mixin)).options().stream()
        .map(OptionSpec::longestName)
        .filter(command.commandLine().getParseResult()::hasMatchedOption)
        .findFirst();
  }

  private Played replay(ProgressLine progress) throws IOException {
    List<Contender> own = new ArrayList<>();
    for (Path source : sources) {
      own.add(PolicyFile.load(source));
    }
    programs.forEach(each -> own.add(PolicyProcess.contender(each, timeout)));
    List<RunHistory> runs = new ArrayList<>();
    Trace trace;
    SharingSettings settings = SharingSettings.NONE;
    if (givenOption("span").isPresent()) {
      RecordedSpan recorded = span.read(restartCost, progress);
      settings = recorded.sharing();
      trace = recorded.trace();
      runs.add(recorded.actual());
    } else {
      trace = files.read(seed);
    }
    List<Contender> contenders = contenders(own, trace);
    if (contenders.isEmpty() && runs.isEmpty()) {
      throw usage("there is no scheduler to run; name a Java file or a shipped one, or use --exec");
    }
    Amount cpu = givenOption("span").isPresent() ? Amount.CPU_UNITS : Amount.MILLICORES;
    Player player =
        new Player(
            trace,
            new Conditions(
                sharing.settings(
                    trace, cpu, settings, command.commandLine().getParseResult()::hasMatchedOption),
                restartCost,
                faults),
            seed,
            progress);
    // The user's schedulers run first, so that a mistake in them shows at once.
    int first = runs.size();
    contenders.reversed().forEach(each -> runs.add(first, player.play(each.name(), List.of(each))));
    if (compete) {
      runs.add(player.play(COMPETING, contenders));
    }
    return new Played(trace, runs);
  }

  private List<Contender> contenders(List<Contender> own, Trace trace) {
    List<Contender> all = new ArrayList<>();
    if (!shipped.equals(List.of("none"))) {
      shipped.forEach(name -> all.add(Contender.shipped(name.strip(), trace)));
    }
    all.addAll(own);
    if (compete && all.size() < 2) {
      throw usage("--compete needs two schedulers or more; you can name one twice");
    } else if (compete && all.stream().filter(Contender.Batch.class::isInstance).count() > 1) {
      throw usage("--compete takes one batch scheduler at most, as a cluster has one job queue");
    }
    Set<String> taken = new HashSet<>(List.of(COMPETING, RecordedSpan.ACTUAL, Player.PINNED));
    all.replaceAll(each -> {
      boolean isReserved =
          each instanceof Contender.OfPlanner && OF_THE_CLUSTER.contains(each.name());
      String name = isReserved ? each.name() + "-2" : each.name();
      for (int copy = 2; !taken.add(name); copy++) {
        name = each.name() + "-" + copy;
      }
      return each.named(name);
    });
    return all;
  }
}
