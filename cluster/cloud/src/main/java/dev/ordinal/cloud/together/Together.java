package dev.ordinal.cloud.together;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.cloud.testbed.Testbed;
import dev.ordinal.local.Launcher;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.program.Auditor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Lets all schedulers fill one cluster, redeploys everything while an urgent job displaces others,
 * kills agents and programs, and waits until everything runs as requested. The whole journal is
 * audited.
 */
public final class Together {
  private static final int LOOK_MILLIS = 250;
  private static final double NANOS_A_SECOND = 1e9;

  private final int instances;
  private final Duration patience;
  private final Consumer<String> say;
  private final CompletableFuture<Integer> released = new CompletableFuture<>();
  private long begunNanos;

  /**
   * Creates a run.
   *
   * @param instances at least 20
   * @param patience the time limit for each of the five steps
   * @param say receives the progress, line by line
   */
  public Together(int instances, Duration patience, Consumer<String> say) {
    this.instances = instances;
    this.patience = patience;
    this.say = say;
  }

  /**
   * Starts all programs. Returns when everything runs as requested, or a step has taken too long.
   *
   * @param output the folder for the data and the output of all programs
   */
  public Result run(Launcher launcher, Path output) throws IOException, InterruptedException {
    try (Testbed testbed = Testbed.start(launcher, output, 2 * instances, Workload.life(released));
        Auditor auditor =
            Auditor.start(testbed.store().client(), new Promised(Workload.gang(instances)))) {
      testbed.startSchedulers();
      begunNanos = System.nanoTime();
      testbed.createCluster();
      ClusterStore store = testbed.store();
      Workload workload = new Workload(testbed.manager(), store, instances);
      workload.prepare();
      boolean isDone =
          join(testbed)
              && fill(store, workload)
              && makeRoom(testbed, workload)
              && loseAgents(store, testbed.manager(), testbed.fleet())
              && finish(testbed);
      Catalog last = store.current();
      return new Result(
          isDone, auditor.violations(), auditor.passed(), yielded(last), last.schedulers());
    }
  }

  private boolean join(Testbed testbed) throws InterruptedException {
    testbed.addInstances(instances);
    return reach(
        testbed.store(), "all instances join", seen -> Stream.of(seen.instances(instances)));
  }

  /** Fills the cluster. No task ends by itself before that. */
  private boolean fill(ClusterStore store, Workload workload) throws InterruptedException {
    workload.begin();
    int full = instances - Workload.gang(instances) / 2;
    return reach(
        store,
        "all schedulers fill the cluster",
        seen -> Stream.concat(seen.kept(), Stream.of(seen.lasting(full))));
  }

  private boolean makeRoom(Testbed testbed, Workload workload) throws InterruptedException {
    workload.change();
    testbed.programs().loseLeader();
    return reach(
        testbed.store(),
        "a job displaces others, under another leader",
        seen -> Stream.of(seen.done(Workload.URGENT)));
  }

  /**
   * Stops agents. Half of them return to their instances, the others to new ones, as the old ones
   * are deregistered.
   */
  private boolean loseAgents(ClusterStore store, ManagerClient manager, SimulatedFleet fleet)
      throws InterruptedException {
    int returning = instances / 20;
    List<String> left = IntStream.range(0, 2 * returning).mapToObj(fleet::instance).toList();
    Set<String> lost = new Standing(store.current()).tasksOn(left);
    for (int i = 0; i < left.size(); i++) {
      fleet.stop(i);
      if (i >= returning) {
        JsonNode _ =
            manager.call(
                "DeregisterContainerInstance",
                Map.of("containerInstance", left.get(i), "force", true));
      }
      fleet.start(i);
    }
    return reach(
        store,
        "agents fail and return without their tasks",
        seen -> Stream.concat(Stream.of(seen.instances(instances), seen.ended(lost)), seen.kept()));
  }

  private boolean finish(Testbed testbed) throws InterruptedException {
    testbed.programs().loseCopies();
    released.complete(0);
    return reach(
        testbed.store(),
        "everything finishes without one copy of each program",
        seen ->
            Stream.of(
                    Stream.of(seen.instances(instances), seen.nothingPending()),
                    seen.kept(),
                    Stream.of(Workload.LASTING, Workload.GANG).map(seen::done))
                .flatMap(Function.identity()));
  }

  /** Waits until all goals are reached at one order ID. Returns false if that takes too long. */
  private boolean reach(ClusterStore store, String step, Function<Standing, Stream<Goal>> goals)
      throws InterruptedException {
    tell(step);
    long end = System.nanoTime() + patience.toNanos();
    String told = "";
    // Does not ask the store, which may have no leader at the moment.
    while (System.nanoTime() < end) {
      List<Goal> now = goals.apply(new Standing(store.latest())).toList();
      String progress = now.stream().map(Goal::progress).collect(Collectors.joining(", "));
      if (!progress.equals(told)) {
        tell("  " + progress);
        told = progress;
      }
      if (now.stream().allMatch(Goal::isReached)) {
        return true;
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    tell("not done after %d s".formatted(patience.toSeconds()));
    return false;
  }

  private void tell(String what) {
    say.accept("%6.1f s  %s".formatted((System.nanoTime() - begunNanos) / NANOS_A_SECOND, what));
  }

  /** The number of tasks stopped for the urgent job. */
  private static long yielded(Catalog seen) {
    return seen.tasks(Workload.CLUSTER)
        .map(Versioned::value)
        .filter(task -> task.group().startsWith("job:" + Workload.LASTING))
        .filter(task -> task.progress().wasPreempted())
        .count();
  }
}
