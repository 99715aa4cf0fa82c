package dev.ordinal.experiment.scale;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.demo.model.Audit;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.Concurrently;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.experiment.load.PlacementLoad;
import dev.ordinal.experiment.load.SharedCluster;
import dev.ordinal.experiment.stored.ClusterRegistration;
import dev.ordinal.experiment.stored.StoredPlacements;
import dev.ordinal.local.Digests;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Lets schedulers place all jobs, each in one transaction, and then checks the store.
 *
 * @param schedulers the number of schedulers; each gets every n-th job
 * @param inFlight the number of unanswered transactions of each scheduler
 */
record ScaleRun(EqualJobs jobs, int schedulers, int inFlight, DemoPolicy policy) {
  private static final int DIFFERENCES_MAX = 10;

  /** A replica may be several transactions behind, each with a thousand tasks. */
  private static final Duration CATCH_UP_MAX = Duration.ofMinutes(5);

  /** Executes the run on the new store at {@code addresses}. */
  ScaleResult on(List<String> addresses, PrintWriter progress)
      throws InterruptedException, ExecutionException {
    NodePool cluster = jobs.cluster();
    try (OrdinalClient client = OrdinalClient.connect(addresses)) {
      OrderId registered = ClusterRegistration.register(client, cluster);
      Pace pace = new Pace(jobs.allTasks());
      List<List<PendingTask>> shares =
          IntStream.range(0, schedulers).mapToObj(index -> jobs.share(index, schedulers)).toList();
      List<SchedulerReport> reports;
      double seconds;
      try (SharedCluster shared = SharedCluster.open(client, cluster, registered);
          ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
        long period = Pace.LINE_SECONDS;
        var _ =
            timer.scheduleAtFixedRate(
                () -> progress.println(pace.line()), period, period, TimeUnit.SECONDS);
        reports = Concurrently.run(loads(addresses, shared, shares, pace));
        seconds = pace.seconds();
      }
      List<ReplicaStatus> replicas = addresses.stream().map(client.admin()::status).toList();
      progress.println("verifying ...");
      List<String> faults = faults(client, addresses, cluster, shares, reports);
      return ScaleResult.of(pace, seconds, reports, replicas, faults);
    }
  }

  private List<Callable<SchedulerReport>> loads(
      List<String> addresses, SharedCluster cluster, List<List<PendingTask>> shares, Pace pace) {
    List<Callable<SchedulerReport>> loads = new ArrayList<>();
    for (List<PendingTask> share : shares) {
      String name = "s" + (loads.size() + 1);
      var settings = new PlacementLoad.Settings(name, policy, jobs.tasks(), inFlight, loads.size());
      loads.add(() -> {
        try (OrdinalClient client = OrdinalClient.builder(addresses).name(name).build()) {
          return new PlacementLoad(settings, cluster, client, pace).run(share);
        }
      });
    }
    return loads;
  }

  /**
   * Describes what is wrong; empty if the replicas agree, no instance is over its capacity, and the
   * store has what the schedulers were told.
   */
  private static List<String> faults(
      OrdinalClient client,
      List<String> addresses,
      NodePool cluster,
      List<List<PendingTask>> shares,
      List<SchedulerReport> reports)
      throws InterruptedException {
    OrderId order = client.snapshot(Consistency.linearizable()).order();
    Map<String, Value> digests = Digests.at(client, addresses, order, CATCH_UP_MAX);
    List<PendingTask> tasks = shares.stream().flatMap(List::stream).toList();
    StoredPlacements stored =
        StoredPlacements.read(client.snapshot(Consistency.at(order)), cluster, tasks);
    List<String> faults = new ArrayList<>(stored.discrepancies());
    if (digests.values().stream().distinct().count() != 1) {
      faults.add("the replicas' digests differ at order ID %s: %s".formatted(order, digests));
    }
    List<Placement> told =
        reports.stream().flatMap(report -> report.placements().stream()).toList();
    Audit.differences(stored.placements(), told).stream()
        .limit(DIFFERENCES_MAX)
        .forEach(faults::add);
    return faults;
  }
}
