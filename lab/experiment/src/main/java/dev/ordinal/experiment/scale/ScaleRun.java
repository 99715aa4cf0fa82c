package dev.ordinal.experiment.scale;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReplicaStatus;
import dev.ordinal.client.Value;
import dev.ordinal.local.Digests;
import dev.ordinal.scheduler.cluster.NodePool;
import dev.ordinal.scheduler.cluster.PendingTask;
import dev.ordinal.scheduler.cluster.Placement;
import dev.ordinal.scheduler.placement.PlacementPolicy;
import dev.ordinal.scheduler.plan.CommitMode;
import dev.ordinal.scheduler.plan.Detection;
import dev.ordinal.scheduler.plan.PlanShape;
import dev.ordinal.scheduler.stored.ClusterRegistration;
import dev.ordinal.scheduler.stored.StoredPlacements;
import dev.ordinal.scheduler.submit.SchedulerGroup;
import dev.ordinal.scheduler.submit.SchedulerReport;
import dev.ordinal.scheduler.submit.SchedulerSettings;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Lets schedulers place all jobs, each in one transaction, and then checks the store.
 *
 * @param schedulers the number of schedulers; each gets every n-th job
 * @param inFlight the number of unanswered transactions of each scheduler
 */
record ScaleRun(EqualJobs jobs, int schedulers, int inFlight, PlacementPolicy policy) {
  private static final int DIFFERENCES_MAX = 10;
  private static final int ATTEMPTS_MAX = 1_000;

  /** A replica may be several transactions behind, each with a thousand tasks. */
  private static final Duration CATCH_UP_MAX = Duration.ofMinutes(5);

  /** Executes the run on the new store at {@code addresses}. */
  ScaleResult on(List<String> addresses, PrintWriter progress)
      throws InterruptedException, ExecutionException {
    NodePool cluster = jobs.cluster();
    try (OrdinalClient client = OrdinalClient.connect(addresses)) {
      OrderId registered = ClusterRegistration.register(client, cluster);
      Pace pace = new Pace(jobs.allTasks());
      List<SchedulerGroup.Member> members = members(pace);
      List<SchedulerReport> reports;
      double seconds;
      try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
        long period = Pace.LINE_SECONDS;
        var _ =
            timer.scheduleAtFixedRate(
                () -> progress.println(pace.line()), period, period, TimeUnit.SECONDS);
        reports = new SchedulerGroup(addresses, cluster, registered).work(members);
        seconds = pace.seconds();
      }
      List<ReplicaStatus> replicas = addresses.stream().map(client::status).toList();
      progress.println("verifying ...");
      List<String> faults = faults(client, addresses, cluster, members, reports);
      return ScaleResult.of(pace, seconds, reports, replicas, faults);
    }
  }

  private List<SchedulerGroup.Member> members(Pace pace) {
    PlanShape shape = new PlanShape(Detection.RESOURCE, CommitMode.INCREMENTAL, jobs.tasks(), 1);
    List<SchedulerGroup.Member> members = new ArrayList<>();
    for (int index = 0; index < schedulers; index++) {
      SchedulerSettings settings =
          new SchedulerSettings("s" + (index + 1), policy, shape, ATTEMPTS_MAX, inFlight, index);
      members.add(new SchedulerGroup.Member(settings, jobs.share(index, schedulers), pace));
    }
    return members;
  }

  /**
   * Describes what is wrong; empty if the replicas agree, no instance is over its capacity, and the
   * store has what the schedulers were told.
   */
  private static List<String> faults(
      OrdinalClient client,
      List<String> addresses,
      NodePool cluster,
      List<SchedulerGroup.Member> members,
      List<SchedulerReport> reports)
      throws InterruptedException {
    OrderId order = client.snapshot(Consistency.linearizable()).order();
    Map<String, Value> digests = Digests.at(client, addresses, order, CATCH_UP_MAX);
    List<PendingTask> tasks = members.stream().flatMap(member -> member.tasks().stream()).toList();
    StoredPlacements stored =
        StoredPlacements.read(client.snapshot(Consistency.at(order)), cluster, tasks);
    List<String> faults = new ArrayList<>(stored.discrepancies());
    if (digests.values().stream().distinct().count() != 1) {
      faults.add("the replicas' digests differ at order ID %s: %s".formatted(order, digests));
    }
    List<Placement> told =
        reports.stream().flatMap(report -> report.placements().stream()).toList();
    stored.differences(told).stream().limit(DIFFERENCES_MAX).forEach(faults::add);
    return faults;
  }
}
