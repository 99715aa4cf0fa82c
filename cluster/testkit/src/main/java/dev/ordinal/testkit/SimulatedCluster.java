package dev.ordinal.testkit;

import dev.ordinal.batch.JobReconciler;
import dev.ordinal.batch.model.Job;
import dev.ordinal.blox.DaemonReconciler;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Internal;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.audit.ClusterAudit;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.services.ServiceReconciler;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testkit.judge.Judge;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.IdleSkipping;
import dev.ordinal.testkit.machine.ContainerEvent;
import dev.ordinal.testkit.store.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A cluster for tests. It runs the real journal, client, engine, schedulers, managers and agents,
 * one step at a time and in virtual time. The same seed and the same calls give the same journal.
 *
 * <p>Time passes only while the test waits: in {@link #settle}, in {@link #advance}, and in calls
 * that ask the store. One thread at a time may use it. A call that lets time pass throws an {@link
 * AssertionError} as soon as the cluster breaks a rule.
 */
public final class SimulatedCluster implements AutoCloseable {

  private static final String NAME = "default";
  private static final Realm REALM = new Realm("us-east-1", "000000000000");

  private final EventLoop loop;
  final SimulatedStore journal;
  private final OrdinalClient client;
  private final ClusterStore store;
  private final TimeControl time;
  private final Managers managers;
  private final Machines machines;
  private final RandomFaults faults;
  private final Expectations expectations;
  private final List<SimulatedScheduler> schedulers = new ArrayList<>();

  private SimulatedCluster(Builder settings) {
    this.loop = new EventLoop(settings.seed, settings.start);
    this.journal = new SimulatedStore(loop);
    Judge judge =
        new Judge(
            loop,
            NAME,
            settings.isAudited
                ? Optional.of(new ClusterAudit(settings.promises))
                : Optional.empty());
    journal.onCommit(judge::committed);
    this.client = journal.client(loop.world());
    this.store = new ClusterStore(client);
    this.time = new TimeControl(loop, journal, store, () -> WaitReport.describe(this));
    this.managers = new Managers(loop, journal, REALM, settings.managers);
    this.machines = new Machines(this, managers, judge);
    this.faults = new RandomFaults(this, managers);
    this.expectations = new Expectations(this, judge);
    managers.call("CreateCluster", Map.of("clusterName", NAME));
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

    private int managers = 1;
    private boolean isAudited = true;
    private Promises promises = Promises.NONE;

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

    /** The number of managers. The agents are divided among them. Default: 1. */
    public Builder managers(int count) {
      if (count < 1) {
        throw new IllegalArgumentException("a cluster has 1 manager or more, not " + count);
      }
      managers = count;
      return this;
    }

    /** Whether the built-in rules are checked after every event. Default: true. */
    public Builder audit(boolean value) {
      isAudited = value;
      return this;
    }

    /** Adds the rules that schedulers promise for their own tasks. */
    @Internal
    public Builder promises(Promises value) {
      promises = value;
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
    return store.await(journal.lastOrder());
  }

  /** All tasks, also those that have stopped. */
  public List<Task> tasks() {
    return Archive.including(catalog()).tasks(NAME).map(Versioned::value).toList();
  }

  /** The tasks whose last status is {@code RUNNING}. */
  public List<Task> running() {
    return tasks().stream()
        .filter(task -> task.progress().lastStatus() == TaskStatus.RUNNING)
        .toList();
  }

  /** Adds an instance, and waits until it takes tasks. */
  public SimulatedInstance addInstance(InstanceSpec spec) {
    return addInstances(1, spec).getFirst();
  }

  /** The same for equal instances with {@code cpu} units and {@code memory} MiB each. */
  public List<SimulatedInstance> addInstances(int count, int cpu, int memory) {
    return addInstances(count, InstanceSpec.of(cpu, memory));
  }

  public List<SimulatedInstance> addInstances(int count, InstanceSpec spec) {
    return addInstances(Collections.nCopies(count, spec));
  }

  public List<SimulatedInstance> addInstances(List<InstanceSpec> specs) {
    return machines.add(specs);
  }

  /**
   * Starts a machine with the identity of {@code original}. It is a new instance two minutes later.
   */
  public SimulatedInstance addClone(SimulatedInstance original) {
    return machines.addClone(original);
  }

  /** All instances, in the order in which they were added. */
  public List<SimulatedInstance> instances() {
    return machines.all();
  }

  /** The instance with this ID; throws {@link IllegalArgumentException} if there is none. */
  public SimulatedInstance instance(String id) {
    return machines.find(id);
  }

  public List<SimulatedManager> managers() {
    return managers.all();
  }

  /** Registers a task definition with one container of the same name, and returns its ARN. */
  public String define(String family, int cpu, int memory) {
    Map<String, ?> container =
        Map.of("name", family, "image", family, "cpu", cpu, "memory", memory);
    return call(
            "RegisterTaskDefinition",
            Map.of("family", family, "containerDefinitions", List.of(container)))
        .at("/taskDefinition/taskDefinitionArn")
        .asString();
  }

  /**
   * Calls an operation of the ECS API, such as {@code RunTask}. It retries as an SDK does.
   *
   * @throws dev.ordinal.manager.model.EcsException if a manager refuses, or none answers in 30
   *     minutes
   */
  public JsonNode call(String operation, String json) {
    JsonNode request = JsonMapper.shared().readTree(json);
    machines.beforeCall(operation, request);
    return managers.call(operation, request);
  }

  /** The same with maps, lists, strings and numbers. */
  public JsonNode call(String operation, Map<String, ?> request) {
    // The order of Map.of differs from run to run, and must not reach the journal.
    return call(
        operation,
        JsonMapper.shared()
            .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .writeValueAsString(request));
  }

  /**
   * Calls Application Auto Scaling with the test's own client, such as {@code PutScalingPolicy}.
   */
  public JsonNode callScaling(String operation, String json) {
    return Managers.callScaling(this, operation, json);
  }

  /** Decides what the tasks do that start from now on. By default they run until stopped. */
  public void taskBehavior(Function<Task, TaskBehavior> behavior) {
    machines.behave(behavior);
  }

  /** Makes the essential containers of a running task exit now. */
  public void exit(String taskId, int code) {
    machines.exit(taskId, code);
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

  /** Adds a task to the {@link TaskQueue} of a scheduler, which need not be running. */
  public void submit(String scheduler, String name, Submission submission) {
    new TaskQueue(NAME, scheduler).submit(store, name, submission);
  }

  /** Submits, cancels and inspects jobs, and changes the settings of their queue. */
  public SimulatedJobs jobs() {
    return new SimulatedJobs(this, managers);
  }

  /** Sets quotas and preemption, and shows the usage of shares and the preempted tasks. */
  public SimulatedShares shares() {
    return new SimulatedShares(this);
  }

  /** Sets when the tasks of a dead machine end, and how long {@code RunTask} waits. */
  public SimulatedLimits limits() {
    return new SimulatedLimits(this);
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

  SimulatedScheduler launch(String name, SimulatedScheduler.Starter starter) {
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
    if (faults.isActive()) {
      throw new IllegalStateException("random faults never settle; call recover() first");
    }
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
   * once no message is on its way, it jumps to the next end of a task or fault. Schedulers are not
   * polled in between.
   */
  public void skipTo(Instant moment) {
    loop.runUntil(moment, IdleSkipping.AT_ONCE);
  }

  /** The store loses its leader and the answers on their way, and takes no writes for a time. */
  public void loseLeader(Duration duration) {
    loop.announce("the store has no leader", duration);
    journal.loseLeader(duration);
  }

  /** Lets time pass under random faults, and then calls {@link #recover}. No kinds means all. */
  public void injectFaults(Duration duration, Fault... kinds) {
    startFaults(kinds);
    advance(duration);
    recover();
  }

  /** Injects a random fault every few seconds, until {@link #recover}. No kinds means all. */
  public void startFaults(Fault... kinds) {
    faults.start(List.of(kinds.length == 0 ? Fault.values() : kinds));
  }

  /** Lets no further random fault begin. Those that have begun take their course. */
  public void stopFaults() {
    faults.stop();
  }

  /**
   * Stops the random faults, and waits until all faults are over and the store agrees with the
   * machines. What the test itself has crashed or powered off stays down.
   *
   * @throws AssertionError if an agent or a task takes more than five minutes for that
   */
  public void recover() {
    faults.stop();
    expectations.awaitRecovery();
  }

  /** Adds a rule: the assertions must pass after every transaction. They must not wait. */
  public void always(String rule, Consumer<Catalog> assertions) {
    expectations.always(rule, assertions);
  }

  /** Lets time pass until the assertions pass. After {@code limit}, the rule counts as broken. */
  public void eventually(String rule, Duration limit, Consumer<Catalog> assertions) {
    expectations.eventually(rule, limit, assertions);
  }

  /**
   * Calls {@code listener} with each transaction, at the moment of its commit. It must not wait.
   */
  public void onCommit(Consumer<JournalRecord> listener) {
    journal.onCommit(listener);
  }

  /** Tells {@code listener} what really happens on the machines. It must not wait. */
  @Internal
  public void onContainer(Consumer<ContainerEvent> listener) {
    machines.listen(listener);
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
