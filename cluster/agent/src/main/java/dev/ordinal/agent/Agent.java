package dev.ordinal.agent;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.agent.link.ManagerSocket;
import dev.ordinal.agent.metadata.MetadataEndpoint;
import dev.ordinal.agent.metadata.ResourceTags;
import dev.ordinal.agent.output.OutputService;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Registers a container instance and runs the tasks that its manager sends. */
public final class Agent implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
  private static final String REGISTER = "RegisterContainerInstance";
  private static final Duration RECONNECT_PAUSE = Duration.ofMillis(500);
  private static final Duration READY_PAUSE = Duration.ofMillis(50);
  private static final Duration MENDING_PAUSE = Duration.ofSeconds(5);
  private static final Duration REMEMBERED = Duration.ofMinutes(1);
  private static final Duration TIDY_PAUSE = Duration.ofMinutes(10);

  private final Host host;
  private final ManagerClient manager;
  private final Machine machine;
  private final ContainerRuntime runtime;
  private final Identity identity;
  private final MetadataEndpoint metadata;
  private final Workers threads;
  private final CompletableFuture<String> refusal = new CompletableFuture<>();
  private final AtomicBoolean hasMetOldManager = new AtomicBoolean();

  /** Serve the channels that managers open, by their kind. */
  private final Map<String, ChannelService> services = new ConcurrentHashMap<>();

  /** By ARN. Ended tasks stay for a while; see {@link #run}. */
  private final ConcurrentMap<String, TaskRun> tasks = new ConcurrentHashMap<>();

  private final ExecSessions commands = new ExecSessions(tasks);

  /** The current connection to the manager; null: none yet. */
  private volatile @Nullable ManagerSocket connection;

  /** Whether its tasks use more than the machine has now, as it had more before. */
  private volatile boolean isOverbooked;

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
    this.host = manager.host();
    this.threads = new Workers(host, "agent");
    this.manager = manager;
    this.machine = machine;
    this.runtime = runtime;
    this.identity = identity;
    services.put(LogQuery.KIND, new OutputService(runtime.output()));
    services.put(ExecRequest.KIND, commands);
    this.metadata =
        new MetadataEndpoint(
            identity.sibling("metadata"), new ResourceTags(manager, identity::read));
  }

  /**
   * The resources of the machine.
   *
   * @param cpu units, 1,024 a core
   * @param memory MiB
   * @param attributes are added to the runtime's capabilities, and replace those of the same name
   * @param gpus their IDs
   */
  public record Machine(
      String cluster, int cpu, int memory, List<Attribute> attributes, List<String> gpus) {
    public Machine {
      attributes = List.copyOf(attributes);
      gpus = List.copyOf(gpus);
    }

    /** Without GPUs. */
    public Machine(String cluster, int cpu, int memory, List<Attribute> attributes) {
      this(cluster, cpu, memory, attributes, List.of());
    }
  }

  /** Starts the agent, which works on its own threads. */
  public void start() {
    threads.execute(() -> {
      try {
        live();
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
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

  /**
   * Waits until the manager places tasks on this instance.
   *
   * @return false if the time has run out first
   * @throws EcsException if the manager refuses this instance
   */
  public boolean awaitReady(Duration time) throws InterruptedException {
    long begun = host.nanoTime();
    while (connection == null || !isDescribedAsConnected(manager.within(time))) {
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

  /** The manager stores a connection only after it has accepted it. */
  private boolean isDescribedAsConnected(ManagerClient limited) throws InterruptedException {
    try {
      return limited
          .call(
              "DescribeContainerInstances",
              Map.of(
                  "cluster",
                  machine.cluster(),
                  "containerInstances",
                  identity.read().stream().toList()))
          .at("/containerInstances/0/agentConnected")
          .asBoolean(false);
    } catch (EcsException unanswered) {
      // A key may have the rights of an agent alone.
      return unanswered.isOfTheCaller();
    }
  }

  /** Repeats a call while its author is refused, as a clock, key or right may be corrected. */
  private JsonNode insist(String operation, Object body) throws InterruptedException {
    while (true) {
      try {
        return manager.call(operation, body);
      } catch (EcsException refused) {
        if (!refused.isOfTheCaller()) {
          throw refused;
        }
        LOG.atWarn().setCause(refused).log("the manager refuses this agent; asks again");
        host.sleep(MENDING_PAUSE);
      }
    }
  }

  private void live() throws InterruptedException {
    String instance = known(manager.call(REGISTER, registration()));
    threads.execute(this::tidy);
    // Jitter spreads the agents of a lost manager. The calls below have a growing backoff.
    Backoff backoff = new Backoff(RECONNECT_PAUSE, RECONNECT_PAUSE, host.random());
    while (true) {
      JsonNode endpoints =
          insist(
              "DiscoverPollEndpoint",
              Map.of("cluster", machine.cluster(), "containerInstance", instance));
      String endpoint = endpoints.path("endpoint").asString();
      URI uri = ManagerSocket.uri(endpoint, machine.cluster(), instance);
      try (ManagerSocket socket = new ManagerSocket(manager, uri, this::take, services)) {
        connection = socket;
        reconnectIfShrinkable(); // A task may have ended while there was no connection to close.
        socket.awaitEnd();
      } catch (ExecutionException lost) {
        LOG.atDebug().setCause(lost).log("connection to the manager lost");
      }
      host.sleep(backoff.next());
      if (isOverbooked) {
        hasFreedRoom = false;
        instance = known(insist(REGISTER, registration()));
      }
    }
  }

  /** The first sweep comes late, so that the tasks of an earlier agent are found before. */
  private void tidy() {
    Leftovers leftovers = new Leftovers(manager, machine.cluster(), runtime);
    try {
      for (boolean isFirst = true; ; isFirst = false) {
        try {
          leftovers.delete(tasks::containsKey);
          if (!isFirst) {
            runtime.sweep(host.clock().instant());
            new OutputRetention(manager, machine.cluster(), runtime.output()).sweep();
          }
        } catch (RuntimeException fault) {
          LOG.atWarn().setCause(fault).log("ended tasks cannot be cleaned up; trying again later");
        }
        host.sleep(TIDY_PAUSE);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private record Registration(
      String cluster,
      @Nullable String containerInstanceArn,
      List<Resource> totalResources,
      List<Attribute> attributes,
      @Nullable List<Device> platformDevices,
      ContainerInstance.VersionInfo versionInfo) {}

  private record Device(String id, String type) {}

  private Registration registration() throws InterruptedException {
    Map<String, Attribute> attributes = new LinkedHashMap<>();
    Stream.concat(machine.attributes().stream(), runtime.capabilities().stream())
        .forEach(attribute -> attributes.putIfAbsent(attribute.name(), attribute));
    List<Device> devices = machine.gpus().stream().map(id -> new Device(id, "GPU")).toList();
    return new Registration(
        machine.cluster(),
        identity.read().orElse(null),
        List.of(
            Resource.amount(Resource.CPU, machine.cpu()),
            Resource.amount(Resource.MEMORY, machine.memory()),
            Resource.taken(Resource.PORTS, List.of("22")),
            Resource.taken(Resource.PORTS_UDP, List.of())),
        List.copyOf(attributes.values()),
        devices.isEmpty() ? null : devices,
        new ContainerInstance.VersionInfo(ManagerSocket.AGENT_VERSION, null, null));
  }

  /** Notes what a registration was answered; returns the instance. */
  private String known(JsonNode registered) {
    JsonNode described = registered.path("containerInstance");
    isOverbooked =
        amount(described, Resource.CPU) > machine.cpu()
            || amount(described, Resource.MEMORY) > machine.memory();
    String instance = described.path("containerInstanceArn").asString();
    identity.write(instance);
    return instance;
  }

  private static int amount(JsonNode instance, String resource) {
    return instance
        .path("registeredResources")
        .valueStream()
        .filter(each -> each.path("name").asString("").equals(resource))
        .mapToInt(each -> each.path("integerValue").asInt(0))
        .sum();
  }

  /** Reconnects after a task of an overbooked machine has ended, to register its real size. */
  private void reconnectIfShrinkable() {
    ManagerSocket present = connection;
    if (isOverbooked && hasFreedRoom && present != null) {
      present.close();
    }
  }

  private void take(PayloadMessage payload) {
    for (PayloadMessage.OfTask task : payload.tasks()) {
      if (task.lastStatus() == null && !hasMetOldManager.getAndSet(true)) {
        LOG.atWarn()
            .log(
                "a manager of version 0.2.0 or older sends tasks without their secrets, health"
                    + " checks, dependencies and lasting volumes; upgrade all managers");
      }
      Outbox outbox = new Outbox(host, report -> report(task.arn(), report));
      TaskRun fresh = new TaskRun(host, task, runtime.sandbox(task), outbox, metadata);
      TaskRun known = tasks.putIfAbsent(task.arn(), fresh);
      if (known == null) {
        threads.execute(() -> run(task.arn(), fresh));
      } else if (task.desiredStatus() == TaskStatus.STOPPED) {
        known.stop();
      }
    }
  }

  /** Remembers an ended task for a while, as an outdated payload may still name it. */
  private void run(String arn, TaskRun task) {
    try {
      task.run();
      hasFreedRoom = true;
      reconnectIfShrinkable();
      host.sleep(REMEMBERED);
      tasks.remove(arn);
      runtime.forget(arn);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private record Report(String cluster, String task, @JsonUnwrapped TaskReport report) {}

  private void report(String task, TaskReport report) throws InterruptedException {
    try {
      JsonNode _ = insist("SubmitTaskStateChange", new Report(machine.cluster(), task, report));
    } catch (EcsException refused) {
      LOG.atWarn().addKeyValue("task", task).setCause(refused).log("a report was refused");
    }
  }

  /** Stops the agent, and the tasks that cannot run without it. */
  @Override
  public void close() {
    commands.close();
    tasks.values().forEach(TaskRun::abandon);
    threads.shutdownNow();
    metadata.close();
    runtime.close();
  }
}
