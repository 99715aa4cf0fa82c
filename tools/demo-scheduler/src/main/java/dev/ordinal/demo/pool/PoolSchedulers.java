package dev.ordinal.demo.pool;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.Concurrently;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.run.Schedulers;
import dev.ordinal.demo.run.StoreFailure;
import dev.ordinal.demo.scheduler.NodePools;
import dev.ordinal.demo.workload.PlacementWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/** Competing schedulers on resource pools. Each has its own thread and watch. */
public final class PoolSchedulers implements Schedulers {
  private final OrdinalClient client;
  private final PlacementWorkload workload;
  private final List<SchedulerSettings> settings;
  private final List<PoolScheduler> members = new ArrayList<>();

  /**
   * @param client is not closed by this class
   */
  public PoolSchedulers(
      OrdinalClient client, PlacementWorkload workload, List<SchedulerSettings> settings) {
    this.client = client;
    this.workload = workload;
    this.settings = List.copyOf(settings);
  }

  @Override
  public void register() throws InterruptedException {
    List<Amounts> capacities =
        workload.cluster().nodes().stream().map(node -> PoolRows.capacity(node.shape())).toList();
    if (!NodePools.create(client, capacities)) {
      throw new IllegalArgumentException(
          "the store already has nodes; give --data a new or empty folder");
    }
    settings.forEach(each -> members.add(new PoolScheduler(client, workload.cluster(), each)));
    for (PoolScheduler member : members) {
      member.load();
    }
  }

  @Override
  public List<SchedulerReport> work(SchedulerListener listener)
      throws InterruptedException, ExecutionException {
    List<Callable<SchedulerReport>> runs = new ArrayList<>();
    for (PoolScheduler member : members) {
      List<PendingTask> share = workload.share(runs.size(), members.size());
      runs.add(() -> member.run(share.iterator(), listener));
    }
    try {
      return Concurrently.run(runs);
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof StoreFailure cause) {
        throw cause;
      } else if (failure.getCause() instanceof OrdinalException cause) {
        throw cause;
      }
      throw failure;
    }
  }

  @Override
  public Key taskPrefix() {
    return Key.of(PoolRows.TASKS);
  }

  @Override
  public Key key(PendingTask task) {
    return PoolRows.key(task);
  }

  @Override
  public List<String> faults(List<Row> rows, List<Placement> acknowledged) {
    return PoolCheck.faults(workload, rows, acknowledged);
  }

  @Override
  public void close() {
    members.forEach(PoolScheduler::close);
  }
}
