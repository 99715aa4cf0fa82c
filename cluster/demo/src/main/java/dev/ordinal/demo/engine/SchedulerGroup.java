package dev.ordinal.demo.engine;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.Concurrently;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.run.Schedulers;
import dev.ordinal.demo.run.StoreFailure;
import dev.ordinal.demo.stored.ClusterSetup;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.demo.stored.StoreCheck;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.catalog.Announcement;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.EcsException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Competing schedulers. Each has its own thread and engine, and all read one mirror. */
public final class SchedulerGroup implements Schedulers {
  private static final long PUBLISH_MILLIS = 250;

  private final EcsRecords records;
  private final ClusterStore store;
  private final List<Member> members = new ArrayList<>();
  private final List<Announcement> announcements = new ArrayList<>();
  private final ScheduledExecutorService publisher =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("figures").factory());

  private boolean isWatched;

  /** A scheduler, with a store that labels and counts its transactions. */
  private record Member(SchedulerSettings settings, ClusterStore store) {}

  /**
   * @param client is not closed by this class
   */
  public SchedulerGroup(
      OrdinalClient client, EcsRecords records, List<SchedulerSettings> schedulers) {
    this.records = records;
    this.store = new ClusterStore(client);
    store.preferLeader();
    for (SchedulerSettings settings : schedulers) {
      members.add(
          new Member(settings, store.labelling(ClusterStore.SCHEDULER_LABEL, settings.name())));
    }
  }

  /** Publishes each scheduler's statistics for the console, from the registration on. */
  public void showInConsole() {
    isWatched = true;
  }

  /** Writes the instances and the task definitions, and loads them into the mirror. */
  @Override
  public void register() {
    try {
      Catalog _ = store.currentAtStart();
      ClusterSetup.register(store, records);
    } catch (EcsException failure) {
      throw new StoreFailure(failure.getMessage(), failure);
    }
    if (isWatched) {
      publishFigures();
    }
  }

  private void publishFigures() {
    for (Member member : members) {
      String name = member.settings().name();
      Announcement announcement = member.store().announcement(name);
      announcements.add(announcement);
      Runnable publish =
          () -> announcement.tell(member.store().figures(name, EcsRecords.CLUSTER), store.latest());
      var _ = publisher.scheduleWithFixedDelay(publish, 0, PUBLISH_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public List<SchedulerReport> work(SchedulerListener listener)
      throws InterruptedException, ExecutionException {
    List<DemoScheduler> schedulers = new ArrayList<>();
    for (Member member : members) {
      List<PendingTask> share = records.workload().share(schedulers.size(), members.size());
      schedulers.add(
          new DemoScheduler(member.store(), records, member.settings(), listener, share));
    }
    boolean _ = any(schedulers, DemoScheduler::place);
    if (records.workload().hasQos()) {
      preempt(schedulers, listener);
    }
    return schedulers.stream().map(DemoScheduler::finish).toList();
  }

  /** It ends, because each victim makes way for a higher class, and does not return. */
  private void preempt(List<DemoScheduler> schedulers, SchedulerListener listener)
      throws InterruptedException, ExecutionException {
    try {
      new SharingControl(store, EcsRecords.CLUSTER).setPreemption(true);
      boolean hasChanged;
      do {
        listener.onPreempting();
        hasChanged = any(schedulers, DemoScheduler::preempt);
        SimulatedNodes.endStoppingTasks(store)
            .forEach(id -> listener.onPreempted(records.task(id)));
        hasChanged |= any(schedulers, DemoScheduler::place);
      } while (hasChanged);
    } catch (EcsException failure) {
      throw new StoreFailure(failure.getMessage(), failure);
    }
  }

  /** Runs a step of all schedulers at the same time, and returns whether it was true for one. */
  private static boolean any(List<DemoScheduler> schedulers, Predicate<DemoScheduler> step)
      throws InterruptedException, ExecutionException {
    try {
      return Concurrently.run(
              schedulers.stream().<Callable<Boolean>>map(each -> () -> step.test(each)).toList())
          .contains(true);
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof EcsException cause) {
        throw new StoreFailure(cause.getMessage(), cause);
      }
      throw failure;
    }
  }

  @Override
  public Key taskPrefix() {
    return StoreCheck.TASKS;
  }

  @Override
  public Key key(PendingTask task) {
    return Key.of(StoreCheck.TASKS.text() + EcsRecords.id(task));
  }

  @Override
  public List<String> faults(List<Row> rows, List<Placement> acknowledged) {
    return StoreCheck.faults(records, rows, acknowledged);
  }

  @Override
  public void close() {
    publisher.close();
    announcements.forEach(Announcement::close);
    store.close();
  }
}
