package dev.ordinal.replay;

import dev.ordinal.cli.StoreFailures;
import dev.ordinal.replay.measure.Measures;
import dev.ordinal.replay.measure.Report;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.play.Contender;
import dev.ordinal.replay.play.Player;
import dev.ordinal.replay.play.PolicyFile;
import dev.ordinal.replay.report.ReportJson;
import dev.ordinal.replay.report.ReportPage;
import dev.ordinal.replay.report.ReportText;
import dev.ordinal.replay.source.RecordedSpan;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec command;

  @Parameters(
      paramLabel = "FILE.java",
      arity = "0..*",
      description = "Your schedulers. Each has a method 'static Policy policy()'.")
  private List<Path> sources = List.of();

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
    Report report;
    try (ProgressLine progress = new ProgressLine(err())) {
      report = replay(progress);
    }
    out().println(json ? ReportJson.of(report) : ReportText.of(report));
    out().flush();
    if (page != null) {
      Files.writeString(page, ReportPage.of(report));
    }
    return 0;
  }

  private void checkOptions() {
    Optional<String> ofFiles = givenOption("files");
    Optional<String> ofSpan = givenOption("span");
    if (ofFiles.isPresent() && ofSpan.isPresent()) {
      throw usage(
          "%s is for a trace in files, and %s for a real cluster; leave one out"
              .formatted(ofFiles.get(), ofSpan.get()));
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

  private Report replay(ProgressLine progress) throws IOException {
    List<Contender> own = new ArrayList<>();
    for (Path source : sources) {
      own.add(PolicyFile.load(source));
    }
    List<RunHistory> runs = new ArrayList<>();
    Trace trace;
    if (givenOption("span").isPresent()) {
      RecordedSpan recorded = span.read(progress);
      trace = recorded.trace();
      runs.add(recorded.actual());
    } else {
      trace = files.read(seed);
    }
    List<Contender> contenders = contenders(own, trace);
    if (contenders.isEmpty() && runs.isEmpty()) {
      throw usage("there is no scheduler to run; name a Java file, or a shipped one");
    }
    Player player = new Player(trace, sharing.settings(trace), seed, progress);
    contenders.forEach(each -> runs.add(player.play(each.name(), List.of(each))));
    if (compete) {
      runs.add(player.play(COMPETING, contenders));
    }
    return Measures.of(trace, seed, runs);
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
      String name = each.name();
      for (int copy = 2; !taken.add(name); copy++) {
        name = each.name() + "-" + copy;
      }
      return each.named(name);
    });
    return all;
  }
}
