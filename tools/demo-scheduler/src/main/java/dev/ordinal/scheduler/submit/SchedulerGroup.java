package dev.ordinal.scheduler.submit;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.scheduler.cluster.NodePool;
import dev.ordinal.scheduler.cluster.PendingTask;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Competing schedulers: each with a client and a thread of its own, all with one mirror.
 *
 * @param addresses of the store
 * @param registeredAt when the cluster was there
 */
public record SchedulerGroup(List<String> addresses, NodePool cluster, OrderId registeredAt) {
  public SchedulerGroup {
    addresses = List.copyOf(addresses);
  }

  /** One scheduler, and what it has to place. */
  public record Member(
      SchedulerSettings settings, List<PendingTask> tasks, SchedulerListener listener) {
    public Member {
      tasks = List.copyOf(tasks);
    }
  }

  /**
   * Runs all of them until every task is placed or given up.
   *
   * @return what each did, in their order
   * @throws ExecutionException if one fails; the others are interrupted
   */
  public List<SchedulerReport> work(List<Member> members)
      throws InterruptedException, ExecutionException {
    return work(members, () -> {});
  }

  /** The same; {@code ready} runs when the mirror is loaded, before any task is planned. */
  public List<SchedulerReport> work(List<Member> members, Runnable ready)
      throws InterruptedException, ExecutionException {
    try (OrdinalClient client = OrdinalClient.builder(addresses).name("mirror").build();
        SharedCluster shared = SharedCluster.open(client, cluster, registeredAt);
        ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
      ready.run();
      List<Future<SchedulerReport>> running =
          members.stream().map(member -> threads.submit(() -> schedule(member, shared))).toList();
      List<SchedulerReport> reports = new ArrayList<>();
      try {
        for (Future<SchedulerReport> one : running) {
          reports.add(one.get());
        }
      } finally {
        running.forEach(one -> one.cancel(true));
      }
      return reports;
    }
  }

  private SchedulerReport schedule(Member member, SharedCluster shared)
      throws InterruptedException {
    SchedulerSettings settings = member.settings();
    try (OrdinalClient client = OrdinalClient.builder(addresses).name(settings.name()).build()) {
      return new PlacementScheduler(settings, shared, member.tasks(), client, member.listener())
          .run();
    }
  }
}
