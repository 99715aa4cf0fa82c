package dev.ordinal.testkit;

import dev.ordinal.batch.JobReconciler;
import dev.ordinal.batch.model.Job;
import dev.ordinal.blox.DaemonReconciler;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Internal;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.launch.Engine;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.services.ServiceReconciler;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.IdleSkipping;
import dev.ordinal.testkit.store.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A cluster for tests. It runs the real journal, client, engine and schedulers, one step at a time
 * and in virtual time. The same seed and the same calls give the same journal.
 *
 * <p>Time passes only while the test waits: in {@link #settle}, in {@link #advance}, and in calls
 * that ask the store. One thread at a time may use it.
 */
public final class SimulatedCluster implements AutoCloseable {

  private static final String NAME = "default";
  private static final Realm REALM = new Realm("us-east-1", "000000000000");

  private final EventLoop loop;
  private final SimulatedStore journal;
  private final OrdinalClient client;
  private final ClusterStore store;
  private final TimeControl time;
  private final List<SimulatedScheduler> schedulers = new ArrayList<>();

  private SimulatedCluster(Builder settings) {
    this.loop = new EventLoop(settings.seed, settings.start);
    this.journal = new SimulatedStore(loop);
    this.client = journal.client(loop.world());
    this.store = new ClusterStore(client);
    this.time = new TimeControl(loop, journal, store);
    Catalog _ = store.current();
    if (settings.hasShippedSchedulers) {
      serviceScheduler();
      batchScheduler();
      daemonScheduler();
    }
  }

  /** Starts a cluster with the defaults of {@link Builder}. */
  public static SimulatedCluster start() {
    return builder().start();
  }

  /** The same with another seed. */
  public static SimulatedCluster start(long seed) {
    return builder().seed(seed).start();
  }

  public static Builder builder() {
    return new Builder();
  }

  /** The settings of a cluster. */
  public static final class Builder {
    private long seed = 1;
    private Instant start = EventLoop.START;
    private boolean hasShippedSchedulers = true;

    private Builder() {}

    /** Decides all latencies, IDs and random choices. Default: 1. */
    public Builder seed(long value) {
      seed = value;
      return this;
    }

    /** The time at the start, from 1970 on. Default: 2030-01-01T00:00:00Z. */
    public Builder startAt(Instant value) {
      if (value.isBefore(Instant.EPOCH)) {
        throw new IllegalArgumentException("a cluster starts in 1970 or later, was " + value);
      }
      start = value;
      return this;
    }

    /** Whether the schedulers of services, jobs and daemons run from the start. Default: true. */
    public Builder shippedSchedulers(boolean value) {
      hasShippedSchedulers = value;
      return this;
    }

    public SimulatedCluster start() {
      return new SimulatedCluster(this);
    }
  }

  public long seed() {
    return loop.seed();
  }

  /** The name of the cluster: {@code default}. */
  public String name() {
    return NAME;
  }

  public Realm realm() {
    return REALM;
  }

  /** The virtual time. Give {@code cluster::now} to a policy that needs a clock. */
  public Instant now() {
    return loop.now();
  }

  /** The test's client of the store. Of all faults, only a lost leader affects it. */
  public OrdinalClient client() {
    return client;
  }

  /** Reads and changes the clusters through {@link #client}. */
  public ClusterStore store() {
    return store;
  }

  /** The state after all commits so far. It is also available while there is no leader. */
  public Catalog catalog() {
    return store.launches().awaitCatalog(journal.lastOrder());
  }

  /** All tasks, also those that have stopped. */
  public List<Task> tasks() {
    return catalog().tasks(NAME).map(Versioned::value).toList();
  }

  /** The tasks whose last status is {@code RUNNING}. */
  public List<Task> running() {
    return tasks().stream()
        .filter(task -> task.progress().lastStatus() == TaskStatus.RUNNING)
        .toList();
  }

  /**
   * Starts a scheduler, which begins when time passes. Another call with the same name starts
   * another copy. An exception of the policy fails the test.
   */
  public SimulatedScheduler schedule(String name, Policy policy) {
    return schedule(name, () -> policy);
  }

  /** The same for a policy with state: each start gets a new one. */
  public SimulatedScheduler schedule(String name, Supplier<Policy> policy) {
    return launch(
        name, SimulatedScheduler.ofPolicy(new Scheduler.Identity(name, REALM, NAME), policy));
  }

  /** The same for a reconciler, which is made from the scheduler's own store at each start. */
  public SimulatedScheduler reconcile(String name, Function<ClusterStore, Reconciler> reconciler) {
    return launch(name, SimulatedScheduler.ofReconciler(name, reconciler));
  }

  /** Starts one more scheduler of services. The ports of all running tasks count as open. */
  public SimulatedScheduler serviceScheduler() {
    return reconcile(
        Service.SCHEDULER,
        own ->
            new ServiceReconciler(
                new Engine(own, REALM), ServiceScheduler.Pace.USUAL, (_, _) -> true));
  }

  /** Starts one more scheduler of jobs. */
  public SimulatedScheduler batchScheduler() {
    return reconcile(Job.SCHEDULER, own -> new JobReconciler(new Engine(own, REALM)));
  }

  /** Starts one more scheduler of Blox's daemons. */
  public SimulatedScheduler daemonScheduler() {
    return reconcile(
        DaemonReconciler.SCHEDULER,
        own ->
            new DaemonReconciler(
                new Engine(own, REALM), ServiceScheduler.Pace.USUAL.healthyAfter()));
  }

  private SimulatedScheduler launch(String name, SimulatedScheduler.Starter starter) {
    SimulatedScheduler scheduler = new SimulatedScheduler(loop, journal, name, starter);
    schedulers.add(scheduler);
    var _ = scheduler.launch();
    return scheduler;
  }

  /** All schedulers that were started, the first one first. */
  public List<SimulatedScheduler> schedulers() {
    return List.copyOf(schedulers);
  }

  /**
   * Lets time pass until all faults with a duration are over, and nothing has changed for 4 s. It
   * does not wait for later events, such as the end of a long task.
   *
   * @throws AssertionError if the cluster still changes after 30 minutes
   */
  public void settle() {
    time.settle();
  }

  /**
   * Lets time pass. After two minutes without a change it passes in growing steps, so days cost
   * little. A policy that waits for a time may then be late by 5 % of its wait.
   */
  public void advance(Duration duration) {
    time.advance(duration);
  }

  /**
   * Lets time pass until the condition holds. It is tested after changes, and once a second.
   *
   * @throws AssertionError if it does not hold within {@code limit}
   */
  public void advanceUntil(Predicate<Catalog> condition, Duration limit) {
    time.advanceUntil(() -> condition.test(catalog()), limit);
  }

  /** The same for any condition, within an hour. */
  public void advanceUntil(BooleanSupplier condition) {
    time.advanceUntil(condition, Duration.ofHours(1));
  }

  /**
   * Lets time pass until {@code moment}, unless that is over. It is faster than {@link #advance}:
   * after 100 ms without a change it jumps to the next end of a task or fault. Schedulers are not
   * polled in between.
   */
  public void skipTo(Instant moment) {
    loop.runUntil(moment, IdleSkipping.AT_ONCE);
  }

  /** The store loses its leader and the answers on their way, and takes no writes for a time. */
  public void loseLeader(Duration duration) {
    journal.loseLeader(duration);
  }

  /**
   * Calls {@code listener} with each transaction, at the moment of its commit. It must not wait.
   */
  public void onCommit(Consumer<JournalRecord> listener) {
    journal.onCommit(listener);
  }

  /** A hash of all transactions so far. */
  public String journalDigest() {
    return journal.digest();
  }

  /** The event loop, for workloads and faults of this project. */
  @Internal
  public EventLoop loop() {
    return loop;
  }

  /** Ends all programs and their threads. */
  @Override
  public void close() {
    loop.close();
  }
}
