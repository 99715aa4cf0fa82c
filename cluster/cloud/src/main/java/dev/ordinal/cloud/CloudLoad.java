package dev.ordinal.cloud;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.ordinal.cloud.load.LoadPlan;
import dev.ordinal.cloud.load.LoadPlan.Phase;
import dev.ordinal.cloud.load.LoadPlan.Strategy;
import dev.ordinal.cloud.load.LoadRun;
import dev.ordinal.cloud.testbed.ProgramProcesses;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code ordinal cloud load}: measures managers and schedulers with many simulated instances, also
 * while processes are killed.
 */
@Command(
    name = "load",
    description = {
      "Measures how fast many tasks start and stop on simulated instances.",
      "It follows each task until it is RUNNING, and prints the processor time of each program.",
      "By default the store's leader and one of two managers are killed; no task may be lost."
    })
final class CloudLoad extends Verb {
  private static final int SECONDS_MAX = 86_400;

  @Within(min = 1)
  @Option(names = "--agents", description = "Default: ${DEFAULT-VALUE}.")
  private int agents = 1000;

  @Within(min = 1)
  @Option(
      names = "--tasks",
      description = "They are divided among the rows of RunTask. Default: ${DEFAULT-VALUE}.")
  private int tasks = 10_000;

  @Option(names = "--clients", description = "Default: ${DEFAULT-VALUE}.")
  @Within(min = 1)
  private int clients = 8;

  @Option(
      names = "--phases",
      split = ",",
      paramLabel = "PHASE",
      defaultValue = "run,kills,describe,stop",
      description =
          "What to measure, in this order. run: RunTask from all clients; single: from one client;"
              + " kills: after the leader and after a manager was killed; describe: DescribeTasks;"
              + " stop: StopTask; service: a service grows from 0; idle: schedulers while nothing"
              + " changes. Default: ${DEFAULT-VALUE}.")
  private List<Phase> phases = List.of();

  @Option(
      names = "--strategies",
      split = ",",
      paramLabel = "STRATEGY",
      defaultValue = "random",
      description =
          "The phases run and single have a row for each of these: ${COMPLETION-CANDIDATES}."
              + " Default: ${DEFAULT-VALUE}.")
  private List<Strategy> strategies = List.of();

  @Within(min = 0)
  @Option(
      names = "--rate",
      paramLabel = "CALLS",
      description =
          "Calls a second; latencies count from when a call was due. Default: 0, as fast as"
              + " answers come.")
  private int rate;

  @Within(min = 0, max = SECONDS_MAX)
  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description =
          "Unmeasured load before the first RunTask, and before the service. Its tasks keep"
              + " running, so it ends sooner if the cluster fills up. Default: ${DEFAULT-VALUE}.")
  private int warmUpSeconds;

  @Within(min = 1, max = SECONDS_MAX)
  @Option(
      names = "--row-limit",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "A row makes no more calls after this time. Default: ${DEFAULT-VALUE}.")
  private int rowSeconds = SECONDS_MAX;

  @Within(min = 0)
  @Option(
      names = "--preload",
      paramLabel = "TASKS",
      description =
          "Tasks that run before the first phase, in services of 1,000. Default: ${DEFAULT-VALUE}.")
  private int preloaded;

  @Within(min = 1)
  @Option(
      names = "--service",
      paramLabel = "TASKS",
      description = "The size of the service in the phase service. Default: ${DEFAULT-VALUE}.")
  private int service = 5_000;

  @Within(min = 1, max = SECONDS_MAX)
  @Option(
      names = "--idle",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "The length of the phase idle. Default: ${DEFAULT-VALUE}.")
  private int idleSeconds = 60;

  @Within(min = 1, max = 2)
  @Option(
      names = "--managers",
      paramLabel = "N",
      description = "1 or 2; the phase kills needs 2. Default: ${DEFAULT-VALUE}.")
  private int managers = 2;

  @Mixin private LauncherOption launcher = new LauncherOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    LoadPlan plan = plan();
    Path output = Files.createTempDirectory("ordinal-load");
    try (ProgramProcesses programs = new ProgramProcesses(launcher.launcher(), output)) {
      System.out.println("the output of all programs is in " + output);
      programs.startManagers(managers, agents);
      System.out.printf(
          "the store is at %s, the first manager at %s%n",
          String.join(",", programs.store()), programs.managers().getFirst());
      LoadRun.run(plan, programs, System.out::println);
      return 0;
    }
  }

  private LoadPlan plan() {
    if (phases.stream().filter(Phase.KILLS::equals).count() >= managers) {
      throw usage(
          "the phase kills needs a manager that survives it; give it once, with --managers 2, or"
              + " leave it out of --phases");
    }
    checkFileLimit();
    LoadPlan plan =
        new LoadPlan(
            phases,
            strategies,
            new LoadPlan.Sizes(agents, tasks, preloaded, service),
            new LoadPlan.Pace(
                clients, rate, Duration.ofSeconds(rowSeconds), Duration.ofSeconds(idleSeconds)),
            Duration.ofSeconds(warmUpSeconds));
    if (plan.spareRoom() < 0) {
      throw usage(
          "%d instances lack capacity for %d of the tasks; give more --agents, or fewer tasks"
              .formatted(agents, -plan.spareRoom()));
    }
    return plan;
  }

  /** Beyond half of its file limit, a manager closes connections, and the run would never end. */
  private void checkFileLimit() {
    long limit =
        ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
            .getMaxFileDescriptorCount();
    long agentsEach = phases.contains(Phase.KILLS) ? agents : Math.ceilDiv(agents, managers);
    long needed = 2 * (agentsEach + LoadPlan.CONNECTIONS_MAX + clients);
    if (needed > limit) {
      throw usage(
          ("%d agents need a limit of %d open files, and it is %d;"
                  + " raise it with ulimit -n, or give fewer --agents")
              .formatted(agents, needed, limit));
    }
  }
}
