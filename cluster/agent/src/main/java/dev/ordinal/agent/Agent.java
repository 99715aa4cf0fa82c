package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuChecks;
import dev.ordinal.agent.life.ShutdownTimes;
import dev.ordinal.agent.link.ManagerSocket;
import dev.ordinal.agent.metadata.MetadataEndpoint;
import dev.ordinal.agent.metadata.ResourceTags;
import dev.ordinal.agent.output.OutputService;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.HostCheck;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.protocol.Admission;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Registers a container instance and runs the tasks that its manager sends. */
public final class Agent implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

  private static final Duration RECONNECT_PAUSE = Duration.ofMillis(500);
  private static final Duration READY_PAUSE = Duration.ofMillis(50);
  private static final Duration RECONNECT_PAUSE_MAX = Duration.ofSeconds(5);

  private final Host host;
  private final ManagerClient manager;
  private final InsistentClient insistent;
  private final Machine machine;
  private final ContainerRuntime runtime;
  private final Identity identity;
  private final MetadataEndpoint metadata;
  private final Workers threads;
  private final InstanceRegistration registration;
  private final Leftovers leftovers;
  private final StatusReports status;
  private final TaskRun.Site site;
  private final Fencing fencing;
  private final ReportSender reports;
  private final UsageReports usage;
  private final EndedTasks ended;
  private final UnsentEnds unsent;
  private final OrderlyStop orderlyStop;
  private final Readiness readiness = new Readiness();

  /** Completes when it is known whether this agent has the instance of the last one. */
  private final CompletableFuture<Boolean> isSuccessor = new CompletableFuture<>();

  private final CompletableFuture<String> refusal = new CompletableFuture<>();

  /** Serve the channels that managers open, by their kind. */
  private final Map<String, ChannelService> services = new ConcurrentHashMap<>();

  /** By ARN, until their end is reported. A task enters and leaves under this map's lock. */
  private final ConcurrentMap<String, TaskRun> tasks = new ConcurrentHashMap<>();

  private final ExecSessions commands = new ExecSessions(tasks);

  /** The current connection to the manager; null: none yet. */
  private volatile @Nullable ManagerSocket connection;

  /** Whether a task has ended since the last registration was sent. */
  private volatile boolean hasFreedRoom;

  /**
   * @param identity a file that makes it the same instance after a restart; empty: always a new one
   */
  public Agent(
      ManagerClient manager, Machine machine, ContainerRuntime runtime, Optional<Path> identity) {
    this(manager, machine, runtime, new Identity(identity));
  }

  /** Creates an agent that is the same instance as the earlier ones with this identity. */
  public Agent(
      ManagerClient manager, Machine machine, ContainerRuntime runtime, Identity identity) {
    this(manager, machine, runtime, identity, ShutdownTimes.LONGEST);
  }

  Agent(
      ManagerClient manager,
      Machine machine,
      ContainerRuntime runtime,
      Identity identity,
      ShutdownTimes times) {
    this.host = manager.host();
    this.threads = new Workers(host, "agent");
    this.manager = manager;
    this.insistent = new InsistentClient(manager, readiness);
    this.machine = machine;
    this.runtime = runtime;
    this.identity = identity;
    this.registration = new InstanceRegistration(manager, machine, runtime, identity);
    this.ended = new EndedTasks(host);
    this.usage = new UsageReports(host, tasks);
    this.reports =
        new ReportSender(host, machine.cluster(), insistent::call, this::spawn, usage::totals);
    this.leftovers = new Leftovers(runtime, this::knows);
    StartTrials trials = new StartTrials(host, runtime, threads);
    Optional<MachineGpus> gpus = MachineGpus.of(host, machine);
    this.status = new StatusReports(host, runtime, tasks, leftovers, new GpuFindings(gpus, trials));
    this.unsent = new UnsentEnds(identity, tasks);
    this.orderlyStop = new OrderlyStop(host, runtime, tasks, status, leftovers, times);
    services.put(LogQuery.KIND, new OutputService(runtime.output()));
    services.put(ExecRequest.KIND, commands);
    services.put(TaskUsage.KIND, usage);
    this.metadata =
        new MetadataEndpoint(
            identity.sibling("metadata"), new ResourceTags(manager, identity::read));
    this.fencing = new Fencing(host, identity, this::spawn, this::fence);
    this.site = new TaskRun.Site(host, metadata, trials, fencing::verdict, gpus);
  }

  /**
   * The resources of the machine.
   *
   * @param cpu units, 1,024 a core
   * @param memory MiB
   * @param attributes are added to the runtime's capabilities, and replace those of the same name
   * @param gpus their IDs
   * @param gpuChecks empty: the GPUs are taken on trust
   */
  public record Machine(
      String cluster,
      int cpu,
      int memory,
      List<Attribute> attributes,
      List<String> gpus,
      Optional<GpuChecks> gpuChecks) {
    public Machine {
      attributes = List.copyOf(attributes);
      gpus = List.copyOf(gpus);
    }

    /** Without GPUs. */
    public Machine(String cluster, int cpu, int memory, List<Attribute> attributes) {
      this(cluster, cpu, memory, attributes, List.of(), Optional.empty());
    }
  }

  /** Starts the agent, which works on its own threads. */
  public void start() {
    runtime.offer(machine.cpu());
    fencing.resume();
    runtime.follower().ifPresent(directory -> directory.start(identity::read));
    runtime.hostCheck().ifPresent(check -> spawn(() -> check.run(metadata::portAt)));
    spawn(reports::run);
    site.gpus().ifPresent(gpus -> gpus.start(this::spawn));
    spawn(() -> ended.expire(this::forget));
    spawn(this::live);
  }

  Machine machine() {
    return machine;
  }

  private void forget(String arn) {
    unsent.expire(arn);
    spawn(() -> Housekeeping.clean(() -> runtime.forget(arn)));
  }

  private void spawn(Workers.Job job) {
    threads.execute(() -> {
      try {
        job.run();
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      } catch (RejectedExecutionException closed) {
        LOG.atDebug().setCause(closed).log("the agent has ended");
      } catch (RuntimeException fault) {
        LOG.atError().setCause(fault).log("this agent cannot go on");
        refusal.complete(String.valueOf(fault.getMessage()));
      }
    });
  }

  /** Completes with the reason if the manager refuses this instance. */
  public CompletableFuture<String> refusal() {
    return refusal.copy();
  }

  /** Why it cannot take tasks now. */
  public Optional<String> problem() {
    return readiness.problem(status.impairment());
  }

  /** Why it gets no new tasks although it works: {@code draining} or {@code in quarantine}. */
  public Optional<String> exclusion() {
    return readiness.exclusion();
  }

  /** What tasks lack on this machine, each with its cure; empty until the first check has ended. */
  public Optional<List<String>> defects() {
    return runtime.hostCheck().map(HostCheck::allDefects).orElse(Optional.of(List.of()));
  }

  /**
   * Waits until the manager places tasks on this instance.
   *
   * @return false if the time has run out first
   * @throws EcsException if the manager refuses this instance
   */
  public boolean awaitReady(Duration time) throws InterruptedException {
    long begun = host.nanoTime();
    while (connection == null || !registration.isDescribedAsConnected(manager.within(time))) {
      if (refusal.isDone()) {
        throw EcsException.client("%s", refusal.join());
      }
      if (host.nanoTime() - begun > time.toNanos()) {
        return false;
      }
      host.sleep(READY_PAUSE);
    }
    return true;
  }

  private void live() throws InterruptedException {
    // Before the registration, by which a clone would change the address of its original.
    if (identity.isOfAnotherMachine() || (registration.isTaken() && !registration.awaitTurn())) {
      renounce();
    }
    String instance =
        registration.known(manager.call(InstanceRegistration.OPERATION, registration.request()));
    status.check();
    spawn(() -> status.run(this::doChores));
    spawn(new Housekeeping(manager, machine.cluster(), runtime, this::lookForLeftovers)::run);
    String incarnation = host.randomUuid().toString();
    // Jitter spreads the agents of a lost manager.
    Backoff backoff = new Backoff(RECONNECT_PAUSE, RECONNECT_PAUSE_MAX, host.random());
    while (true) {
      Admission.Standing standing = connect(instance, incarnation, backoff::reset);
      readiness.disconnected(standing);
      switch (standing) {
        case ADMITTED -> {}
        case TAKEN -> {
          if (!registration.awaitTurn()) {
            renounce();
          }
        }
        case UNKNOWN -> LOG.atWarn().log("the store does not know this instance; registering anew");
        case DEREGISTERED -> {
          LOG.atWarn().log(Readiness.DEREGISTERED);
          leftovers.deregistered();
          spawn(() -> Housekeeping.clean(leftovers::look));
          disownAll();
          return;
        }
      }
      host.sleep(backoff.next());
      if (standing != Admission.Standing.ADMITTED || registration.isOverbooked()) {
        hasFreedRoom = false;
        instance =
            registration.known(
                insistent.call(InstanceRegistration.OPERATION, registration.request()));
      }
    }
  }

  private void doChores() {
    unsent.saveOn(this::spawn);
    usage.push(connection);
  }

  /** Serves one connection until it ends, and turns to the next manager. */
  private Admission.Standing connect(String instance, String incarnation, Runnable onOpen)
      throws InterruptedException {
    JsonNode endpoints =
        insistent.call(
            "DiscoverPollEndpoint",
            Map.of("cluster", machine.cluster(), "containerInstance", instance));
    URI asked = manager.current();
    URI uri =
        ManagerSocket.uri(
            endpoints.path("endpoint").asString(), machine.cluster(), instance, incarnation);
    var handlers =
        new ManagerSocket.Handlers(
            this::take,
            this::disown,
            this::confirm,
            heartbeat -> {
              readiness.heard(heartbeat);
              orderlyStop.heard(heartbeat);
            },
            update -> runtime.follower().ifPresent(directory -> directory.take(update)));
    try (ManagerSocket socket = new ManagerSocket(manager, uri, handlers, services)) {
      onOpen.run();
      connection = socket;
      readiness.connected();
      status.sendTo(socket::send);
      runtime.follower().ifPresent(directory -> directory.sendTo(socket::send));
      reconnectIfShrinkable(); // A task may have ended while there was no connection to close.
      leave(asked, socket.awaitEnd());
      if (socket.wasAdmitted()) {
        registration.endContest();
      }
      return socket.standing().orElse(Admission.Standing.ADMITTED);
    } catch (ExecutionException refused) {
      leave(asked, String.valueOf(refused.getCause()));
      return registration.obstacle().orElse(Admission.Standing.ADMITTED);
    }
  }

  private void leave(URI lost, String cause) {
    LOG.atWarn()
        .addKeyValue("manager", lost)
        .addKeyValue("cause", cause)
        .log("the connection to a manager is lost");
    status.sendTo(_ -> {});
    runtime.follower().ifPresent(directory -> directory.sendTo(_ -> {}));
    manager.leave(lost);
  }

  /** Leaves the instance and its tasks to the machine that this one is a clone of. */
  private void renounce() throws InterruptedException {
    LOG.atWarn()
        .addKeyValue("instance", identity.read().orElse(""))
        .log("the identity in --data belongs to another machine; registering as a new instance");
    disownAll();
    identity.forget();
    registration.endContest();
  }

  private void disownAll() throws InterruptedException {
    isSuccessor.complete(false);
    SortedMap<String, TaskRun> all = new TreeMap<>(tasks);
    all.values().forEach(TaskRun::disown);
    unsent.disown();
    for (TaskRun task : all.values()) {
      host.await(task.ended());
    }
  }

  private void disown(String arn) {
    TaskRun task = tasks.get(arn);
    if (task == null) {
      spawn(() -> Housekeeping.clean(() -> leftovers.evict(arn)));
    } else {
      task.disown();
    }
  }

  private void lookForLeftovers() throws InterruptedException {
    leftovers.look();
    List<String> left = leftovers.list();
    // A manager has sent by now what it still wants.
    if (isSuccessor.isDone()) {
      fencing.forget(arn -> !tasks.containsKey(arn) && !left.contains(arn));
    }
  }

  /** Reconnects after a task of an overbooked machine has ended, to register its real size. */
  private void reconnectIfShrinkable() {
    ManagerSocket present = connection;
    if (registration.isOverbooked() && hasFreedRoom && present != null) {
      present.close();
    }
  }

  private void confirm(long atNanos) {
    fencing.confirm(atNanos);
    succeed();
  }

  /** Notes that this agent has the instance of the last one. */
  private void succeed() {
    unsent.shareWith(ended::add);
    isSuccessor.complete(true);
  }

  /** Stops a task. One of the last agent is taken over for that, without a manager. */
  private void fence(PayloadMessage.OfTask outline) {
    Outbox.Reporter reporter =
        some -> {
          // A clone of the machine must not report the end of a task that runs on its original.
          host.await(isSuccessor);
          if (isSuccessor.join()) {
            reports.send(outline.arn(), some);
          } else {
            var _ = some.get();
          }
        };
    begin(outline, reporter).ifPresent(TaskRun::checkFence);
  }

  private void take(PayloadMessage payload) {
    succeed();
    Optional.ofNullable(payload.ordinalTokens())
        .ifPresent(
            all -> runtime.roleFiles().ifPresent(files -> files.take(all, manager.current())));
    for (PayloadMessage.OfTask task : payload.tasks()) {
      begin(task, some -> reports.send(task.arn(), some))
          .flatMap(known -> known.sentAgain(task))
          .or(() -> unsent.claim(task.arn()))
          .or(() -> ended.lastReport(task.arn()))
          .ifPresent(last ->
              spawn(() -> {
                reports.send(task.arn(), () -> List.of(last));
                unsent.acknowledge(task.arn());
              }));
    }
  }

  private boolean knows(String arn) {
    return tasks.containsKey(arn) || ended.lastReport(arn).isPresent();
  }

  /** Runs a task unless it has ended, or returns the run that it has already. */
  private Optional<TaskRun> begin(PayloadMessage.OfTask task, Outbox.Reporter reporter) {
    Outbox outbox = new Outbox(host, reporter);
    TaskRun fresh = new TaskRun(site, task, runtime.sandbox(task), outbox);
    TaskRun known;
    synchronized (tasks) {
      if (unsent.has(task.arn()) || ended.lastReport(task.arn()).isPresent()) {
        return Optional.empty();
      }
      known = tasks.putIfAbsent(task.arn(), fresh);
    }
    if (known == null || !known.ended().isDone()) {
      fencing.watch(task);
    }
    if (known == null) {
      orderlyStop.inform(fresh);
      threads.execute(() -> run(task.arn(), fresh, outbox));
    }
    return Optional.ofNullable(known);
  }

  private void run(String arn, TaskRun task, Outbox outbox) {
    try {
      if (fencing.mayStart(arn)) {
        fencing.save();
      }
      task.run();
      fencing.forget(arn::equals);
      hasFreedRoom = true;
      reconnectIfShrinkable();
      synchronized (tasks) {
        ended.add(arn, outbox.newest());
        tasks.remove(arn);
      }
      unsent.acknowledge(arn);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Prepares the end of this process, within three minutes. If the tasks cannot run on, as when the
   * machine shuts down, it stops them with their timeouts. Call {@link #close} afterwards.
   */
  public void finish() {
    try {
      orderlyStop.run();
      unsent.save();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops the agent, and kills the tasks that cannot run without it. */
  @Override
  public void close() {
    commands.close();
    tasks.values().forEach(TaskRun::abandon);
    threads.shutdownNow();
    metadata.close();
    runtime.close();
  }
}
