package dev.ordinal.cli.demo;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReplicaStatus;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.scheduler.cluster.PendingTask;
import dev.ordinal.scheduler.cluster.Placement;
import dev.ordinal.scheduler.stored.ClusterRegistration;
import dev.ordinal.scheduler.submit.PlacementScheduler;
import dev.ordinal.scheduler.submit.SchedulerGroup;
import dev.ordinal.scheduler.submit.SchedulerListener;
import dev.ordinal.scheduler.submit.SchedulerReport;
import dev.ordinal.scheduler.submit.SchedulerSettings;
import dev.ordinal.scheduler.workload.PlacementWorkload;
import dev.ordinal.scheduler.workload.WorkloadWriter;
import dev.ordinal.terminal.Verb;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ordinal demo}: the main job, from nothing to a verified result. */
@Command(
    name = "demo",
    description =
        "Lets schedulers compete for a cluster, kills the leader of their store, and"
            + " checks that nothing was lost and no node was overbooked.")
public final class DemoVerb extends Verb {
  private static final Duration DOWNTIME = Duration.ofSeconds(3);

  @Mixin private DemoOptions options = new DemoOptions();

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  @Option(
      names = {"-v", "--verbose"},
      description = "Also show what each scheduler and each replica did.")
  private boolean verbose;

  @Option(
      names = "--watch",
      description = "Run slowly, and show it in the console, which stays open until Ctrl-C.")
  private boolean watch;

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws Exception {
    if (!json && !watch) {
      options.preferBatches(command.commandLine().getParseResult());
    }
    options.check();
    if (watch && json) {
      throw new IllegalArgumentException(
          "--watch slows the demo down and does not end, so it has no --json; give one of them");
    }
    PlacementWorkload workload = options.workload();
    System.err.println(
        Story.opening(
            workload.tasks().size(),
            workload.cluster().size(),
            options.schedulers(),
            options.replicas()));
    if (verbose) {
      System.err.println(options.description());
    }
    Timeline timeline = new Timeline(System::nanoTime);
    try (LocalCluster cluster = LocalCluster.start(options.replicas(), options.data())) {
      return watch ? watched(workload, cluster, timeline) : print(run(workload, cluster, timeline));
    }
  }

  private int watched(PlacementWorkload workload, LocalCluster cluster, Timeline timeline)
      throws Exception {
    try (LocalConsole console = LocalConsole.start(cluster.addresses(), LocalConsole.PORT)) {
      System.err.printf(
          "The console is at %s/#/cluster%nThe schedulers begin in %d s.%n",
          console.url(), SlowMotion.HEAD_START.toSeconds());
      int code = print(run(workload, cluster, timeline));
      return serve(
          "The console stays open: drag its time slider to see the past. End with Ctrl-C.",
          () -> stop(console, cluster, code));
    }
  }

  /** A signal is the normal way to stop, so the exit code is that of the result. */
  private static void stop(LocalConsole console, LocalCluster cluster, int code) {
    console.close();
    cluster.close();
    Runtime.getRuntime().halt(code);
  }

  private int print(DemoReport report) {
    new Printer(out(), json).print(report, () -> text(report));
    return (report.verified() ? ExitCode.OK : ExitCode.NOT_VERIFIED).code();
  }

  private String text(DemoReport report) {
    String gap = System.lineSeparator();
    return (verbose ? report.details() + gap + gap : "") + Story.ending(report);
  }

  private DemoReport run(PlacementWorkload workload, LocalCluster cluster, Timeline timeline)
      throws Exception {
    List<String> addresses = cluster.addresses();
    long started = System.nanoTime();
    try (OrdinalClient client = OrdinalClient.builder(addresses).name("demo").build();
        LeaderWatch leaders = new LeaderWatch(addresses)) {
      OrderId registered = ClusterRegistration.register(client, workload.cluster());
      if (watch) {
        Thread.sleep(SlowMotion.HEAD_START);
        started = System.nanoTime();
      }
      SchedulerGroup group = new SchedulerGroup(addresses, workload.cluster(), registered);
      List<SchedulerReport> members =
          work(workload, group, new Store(cluster, client, leaders), timeline);
      double seconds = (System.nanoTime() - started) / 1e9;
      List<Placement> acknowledged =
          members.stream().flatMap(member -> member.placements().stream()).toList();
      Path file = options.placements();
      if (file != null) {
        WorkloadWriter.writePlacements(acknowledged, file);
      }
      System.err.println("Comparing every placement with what each replica holds ...");
      Verification.Result verification =
          new Verification(workload, addresses).verify(client, acknowledged);
      List<ReplicaStatus> statuses = addresses.stream().map(client::status).toList();
      return DemoReport.of(
          members,
          verification,
          leaders.changes(),
          new DemoReport.Times(seconds, timeline.parts()),
          statuses);
    }
  }

  /** The replicas, and the demo's own connections to them. */
  private record Store(LocalCluster cluster, OrdinalClient client, LeaderWatch leaders) {}

  private List<SchedulerReport> work(
      PlacementWorkload workload, SchedulerGroup group, Store store, Timeline timeline)
      throws Exception {
    int tasks = workload.tasks().size();
    Progress progress = new Progress();
    SchedulerListener both = new Listeners(List.of(progress, timeline));
    SlowMotion slow = new SlowMotion(store.client(), tasks);
    List<SchedulerGroup.Member> members = new ArrayList<>();
    for (int index = 0; index < options.schedulers(); index++) {
      List<PendingTask> share =
          PlacementScheduler.share(workload.tasks(), index, options.schedulers());
      SchedulerSettings settings = options.settings(index);
      SchedulerListener listener = watch ? slow.listener(settings.name(), both) : both;
      members.add(new SchedulerGroup.Member(settings, share, listener));
    }
    LiveLine line = new LiveLine(System.err, progress, store.leaders(), tasks);
    try (line;
        slow;
        LeaderKill kill = new LeaderKill(watch ? SlowMotion.DOWNTIME : DOWNTIME, timeline)) {
      if (options.killsLeader(!json)) {
        kill.arm(
            store.cluster(), store.leaders(), () -> progress.settled() >= tasks / 2, line::say);
      }
      List<SchedulerReport> reports = group.work(members, timeline::beginPlacing);
      timeline.endPlacing();
      return reports;
    }
  }
}
