package dev.ordinal.cli.demo;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.extension.ClusterExtension;
import dev.ordinal.cli.extension.InstalledConsole;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.pool.PoolSchedulers;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.Schedulers;
import dev.ordinal.demo.scheduler.NodePools;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.WorkloadWriter;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.terminal.Verb;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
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
  private static final Duration START_MAX = Duration.ofMinutes(3);

  private static final String POOL_MAP = "/pool-map?prefix=" + NodePools.PREFIX;
  private static final String ENGINE_MAP = "/cluster";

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

  /** Completes when the schedulers can begin. */
  private CompletableFuture<Boolean> ready = CompletableFuture.completedFuture(true);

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
    Optional<String> forEngine = options.needingEngine();
    Optional<ClusterExtension> engine = forEngine.map(ClusterExtension::neededBy);
    PlacementWorkload workload = options.workload();
    System.err.println(
        Story.opening(
            workload.tasks().size(),
            workload.cluster().size(),
            options.schedulers(),
            options.replicas()));
    forEngine.map(Story::engine).ifPresent(System.err::println);
    if (verbose) {
      System.err.println(options.description());
    }
    Timeline timeline = new Timeline(System::nanoTime);
    ready = BusyMachine.noticeUnlessReady();
    try (LocalCluster cluster = LocalCluster.start(options.replicas(), options.data())) {
      int code = runOn(cluster, workload, engine, timeline);
      if (options.data() == null) {
        // Their folder is deleted next, so they need not save their state.
        cluster.replicas().forEach(ReplicaProcess::kill);
      }
      return code;
    } catch (Exception failure) {
      throw BusyMachine.explained(failure);
    } finally {
      ready.complete(true);
    }
  }

  /** Closes the client before it returns: without replicas, it would wait to end its sessions. */
  private int runOn(
      LocalCluster cluster,
      PlacementWorkload workload,
      Optional<ClusterExtension> engine,
      Timeline timeline)
      throws Exception {
    try (OrdinalClient client =
            BusyMachine.patientClient(cluster.addresses()).name("demo").build();
        Schedulers group =
            engine.isPresent()
                ? engine.get().schedulers(client, workload, options.settings(), watch)
                : new PoolSchedulers(client, workload, options.settings())) {
      Store store = new Store(cluster, client, group);
      return watch ? watched(workload, store, timeline) : print(run(workload, store, timeline));
    }
  }

  private int watched(PlacementWorkload workload, Store store, Timeline timeline) throws Exception {
    LocalCluster cluster = store.cluster();
    try (LocalConsole console = InstalledConsole.local(cluster.addresses(), LocalConsole.PORT)) {
      System.err.printf(
          "The console is at %s/#%s%n",
          console.url(), options.needingEngine().isPresent() ? ENGINE_MAP : POOL_MAP);
      int code = print(run(workload, store, timeline));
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
    return (verbose ? report.details() + gap + gap : "")
        + Story.ending(report)
        + (report.verified() && !report.classes().isEmpty() ? QosTally.text(report.classes()) : "");
  }

  private DemoReport run(PlacementWorkload workload, Store store, Timeline timeline)
      throws Exception {
    List<String> addresses = store.cluster().addresses();
    OrdinalClient client = store.client();
    Leaders.awaitFollowers(client, START_MAX);
    long started = System.nanoTime();
    try (LeaderWatch leaders = new LeaderWatch(addresses)) {
      store.schedulers().register();
      ready.complete(true);
      if (watch) {
        System.err.printf("The schedulers begin in %d s.%n", SlowMotion.HEAD_START.toSeconds());
        Thread.sleep(SlowMotion.HEAD_START);
        started = System.nanoTime();
      }
      QosTally classes = new QosTally();
      List<SchedulerReport> members =
          work(workload.tasks().size(), store, leaders, timeline, classes);
      double seconds = (System.nanoTime() - started) / 1e9;
      List<Placement> acknowledged =
          members.stream()
              .flatMap(member -> member.placements().stream())
              .filter(each -> !classes.preempted().contains(each.task()))
              .toList();
      Path file = options.placements();
      if (file != null) {
        WorkloadWriter.writePlacements(acknowledged, file);
      }
      System.err.println("Comparing every placement with what each replica holds ...");
      Verification.Result verification =
          new Verification(store.schedulers(), addresses)
              .verify(client, acknowledged, classes.preempted());
      List<ReplicaStatus> statuses = addresses.stream().map(client.admin()::status).toList();
      return DemoReport.of(
          new DemoReport.Work(
              members, classes.lines(workload.tasks()), shortage(workload, acknowledged, members)),
          verification,
          leaders.changes(),
          new DemoReport.Times(seconds, timeline.parts()),
          statuses);
    }
  }

  private static @Nullable Shortage shortage(
      PlacementWorkload workload, List<Placement> placed, List<SchedulerReport> members) {
    return Shortage.of(
            workload.cluster().nodes().stream().map(Node::shape).toList(),
            placed.stream().map(each -> each.task().request()).toList(),
            members.stream()
                .flatMap(member -> member.unplaced().stream())
                .map(PendingTask::request)
                .toList())
        .orElse(null);
  }

  /** The replicas, the demo's client, and the schedulers that use it. */
  private record Store(LocalCluster cluster, OrdinalClient client, Schedulers schedulers) {}

  private List<SchedulerReport> work(
      int tasks, Store store, LeaderWatch leaders, Timeline timeline, QosTally classes)
      throws Exception {
    Progress progress = new Progress();
    List<SchedulerListener> listeners = new ArrayList<>(List.of(progress, timeline, classes));
    if (watch) {
      listeners.add(new SlowMotion(tasks));
    }
    LiveLine line = new LiveLine(System.err, progress, leaders, tasks);
    try (line;
        LeaderKill kill = new LeaderKill(store.cluster(), leaders, timeline, line::say)) {
      if (options.killsLeader(!json)) {
        listeners.add(
            kill.when(
                () -> progress.settled() >= tasks / 2, watch ? SlowMotion.DOWNTIME : DOWNTIME));
      }
      timeline.beginPlacing();
      List<SchedulerReport> reports = store.schedulers().work(new Listeners(listeners));
      timeline.endPlacing();
      return reports;
    }
  }
}
