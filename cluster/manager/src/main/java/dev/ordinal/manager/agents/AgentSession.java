package dev.ordinal.manager.agents;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.engine.quota.AllocatedResources;
import dev.ordinal.engine.quota.ChargeCheck;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.directory.Directories;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.protocol.Ack;
import dev.ordinal.manager.protocol.Admission;
import dev.ordinal.manager.protocol.AgentStatus;
import dev.ordinal.manager.protocol.Heartbeat;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.roles.RoleTokens;
import dev.ordinal.manager.secrets.SecretReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves one connection of an agent on its own thread: sends all tasks of the instance first, then
 * every change. It does not matter what earlier connections sent, as agents start no task twice.
 */
public final class AgentSession {
  private static final Logger LOG = LoggerFactory.getLogger(AgentSession.class);

  /** A third of the time after which Ordinal's agent leaves a silent manager. */
  static final Duration HEARTBEAT = Duration.ofSeconds(5);

  private final Host host;
  private final ClusterStore store;
  private final AllocatedResources taken = new AllocatedResources();
  private final AgentRecords records;
  private final Supplier<SecretReader> secrets;
  private final Name name;
  private final AgentLink link;
  private final DirectorySession directory;
  private final ShutdownSession shutdown;
  private final Duration heartbeat;
  private final TokenDelivery tokens;
  private final Mailbox<Signal> signals;

  /** The last status sent for each task, by ID. */
  private final Map<String, TaskStatus> told = new TreeMap<>();

  /** The agent's newest status, until it is stored. */
  private final AtomicReference<@Nullable AgentStatus> status = new AtomicReference<>();

  private volatile Use use = new Use(0, Map.of());
  private final long openedNanos;
  private long heartbeatNanos;

  /** Whether the last heartbeat has confirmed the connection. */
  private boolean hasConfirmed;

  /** Whether a task was not sent. The next heartbeat tries it again. */
  private volatile boolean isDelayed;

  /**
   * Creates a session; {@link #run} starts it.
   *
   * @param heartbeat the time between two heartbeats, whatever else is sent
   */
  AgentSession(
      ClusterStore store,
      AgentRecords records,
      Credentials credentials,
      AgentLink link,
      Duration heartbeat,
      Directories directories) {
    this.host = store.host();
    this.signals = new Mailbox<>(host, Integer.MAX_VALUE);
    this.openedNanos = host.nanoTime();
    this.heartbeatNanos = openedNanos;
    this.secrets = credentials.secrets();
    this.tokens = new TokenDelivery(credentials.tokens(), records.name());
    this.store = store;
    this.records = records;
    this.name = records.name();
    this.link = link;
    this.directory = new DirectorySession(store, directories, name);
    this.shutdown = new ShutdownSession(store, name);
    this.heartbeat = heartbeat;
  }

  /**
   * The sources of what tasks must keep secret.
   *
   * @param secrets makes a reader for each payload
   */
  public record Credentials(Supplier<SecretReader> secrets, RoleTokens tokens) {}

  /** The instance that the agent belongs to. */
  record Name(String cluster, String instance) {}

  /** The agent's last samples, by the ID of their task. */
  private record Use(long receivedNanos, Map<String, TaskUsage> tasks) {}

  private sealed interface Signal {}

  private record TaskChanged(String id) implements Signal {}

  private enum General implements Signal {
    ANY_TASK_CHANGED,
    RETRY,
    LOOK,
    ENDED
  }

  /** The task came to the instance, was told to stop, or has left. */
  void taskChanged(String id) {
    signals.offer(new TaskChanged(id));
  }

  void anyTaskChanged() {
    signals.offer(General.ANY_TASK_CHANGED);
  }

  /** The record or the connection of the instance has changed. */
  void instanceChanged() {
    signals.offer(General.LOOK);
  }

  /** Tells the session that the connection is closed. */
  public void end() {
    signals.offer(General.ENDED);
  }

  /** Handles a message of the agent. Reports about tasks are API calls and do not come this way. */
  public void received(String text) {
    if (!text.contains(Ack.REFUSAL)
        && !text.contains(AgentStatus.TYPE)
        && !text.contains(TaskUsage.Samples.TYPE)
        && !text.contains(MachineReport.TYPE)) {
      return; // Nearly all are acknowledgements, which are not worth parsing.
    }
    JsonNode frame;
    try {
      frame = JsonMapper.shared().readTree(text);
      if (frame.path("type").asString("").equals(AgentStatus.TYPE)) {
        take(JsonMapper.shared().treeToValue(frame.path("message"), AgentStatus.class));
      } else if (frame.path("type").asString("").equals(TaskUsage.Samples.TYPE)) {
        keep(JsonMapper.shared().treeToValue(frame.path("message"), TaskUsage.Samples.class));
      } else if (frame.path("type").asString("").equals(MachineReport.TYPE)) {
        directory.take(JsonMapper.shared().treeToValue(frame.path("message"), MachineReport.class));
        signals.offer(General.LOOK);
      }
    } catch (JacksonException malformed) {
      return;
    }
    if (frame.path("type").asString("").equals(Ack.REFUSAL)) {
      LOG.atWarn()
          .addKeyValue("instance", name.instance())
          .addKeyValue("message", frame.path("message"))
          .log("an agent refused a message");
    }
  }

  private void take(@Nullable AgentStatus newest) {
    if (newest != null && status.getAndSet(newest) == null) {
      signals.offer(General.LOOK);
    }
  }

  private void keep(TaskUsage.@Nullable Samples samples) {
    if (samples != null) {
      Map<String, TaskUsage> byId = new HashMap<>();
      samples.tasks().forEach(each -> byId.put(each.task(), each));
      use = new Use(host.nanoTime(), byId);
    }
  }

  /** Returns what the agent has lately said about the use of tasks, by their IDs. */
  Map<String, TaskUsage> use() {
    Use last = use;
    return host.nanoTime() - last.receivedNanos > TaskUsage.Samples.AGE_MAX.toNanos()
        ? Map.of()
        : last.tasks;
  }

  boolean isRivalOf(AgentSession other) {
    return records.isRivalOf(other.records);
  }

  /** Sends the agent away. */
  void refuse(Admission.Standing why) {
    LOG.atWarn()
        .addKeyValue("instance", name.instance())
        .addKeyValue("why", why)
        .log("an agent may not serve its instance");
    link.send(Payloads.frame(Admission.TYPE, new Admission(why, List.of())));
    link.close();
  }

  AgentLink link() {
    return link;
  }

  /** Serves the agent until the connection ends, or this manager loses its store. */
  void run() {
    try {
      if (isAdmitted()) {
        serve();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (EcsException unavailable) {
      logHandOver(String.valueOf(unavailable.getMessage()));
    } finally {
      link.close();
      directory.end();
      records.withdraw();
      shutdown.end();
    }
  }

  private void serve() throws InterruptedException {
    if (records.hasIncarnation()) {
      admit(List.of());
    } else {
      status.set(AgentStatus.PLAIN);
    }
    List<Signal> due = List.of(General.ANY_TASK_CHANGED);
    while (!due.contains(General.ENDED) && isAdmitted()) {
      directory.advance(new Directories.Subscriber(link::send, this::retry));
      AgentStatus newest = status.getAndSet(null);
      List<String> disowned = newest == null ? List.of() : records.store(newest);
      if (!disowned.isEmpty()) {
        admit(disowned);
      }
      shutdown.advance(newest);
      if (!hasConfirmed && isConfirmed(store.latest())) {
        beat();
        retry();
      }
      tell(due);
      due = new ArrayList<>(List.of(next()));
      due.addAll(signals.drain());
    }
  }

  private void retry() {
    if (isDelayed) {
      signals.offer(General.RETRY);
    }
  }

  private boolean isAdmitted() {
    Admission.Standing standing = records.standing();
    if (standing != Admission.Standing.ADMITTED) {
      refuse(standing);
    }
    return standing == Admission.Standing.ADMITTED;
  }

  private void admit(List<String> disowned) {
    link.send(Payloads.frame(Admission.TYPE, new Admission(Admission.Standing.ADMITTED, disowned)));
  }

  private void logHandOver(String cause) {
    LOG.atWarn()
        .addKeyValue("instance", name.instance())
        .addKeyValue("cause", cause)
        .log("this manager cannot use the store; an agent is sent to the next one");
  }

  /**
   * Waits for the next signal and sends heartbeats meanwhile. They are needed even while tasks
   * change, as most changes are not sent to the agent.
   */
  private Signal next() throws InterruptedException {
    while (true) {
      long patience = heartbeatNanos + heartbeat.toNanos() - host.nanoTime();
      Signal next = patience > 0 ? signals.poll(Duration.ofNanos(patience)) : null;
      if (next != null) {
        return next;
      }
      if (!records.renew()) {
        logHandOver("it has no lease");
        return General.ENDED;
      }
      heartbeatNanos = host.nanoTime();
      beat();
      renewTokens();
      if (isDelayed) {
        return General.RETRY;
      }
    }
  }

  private void renewTokens() {
    Catalog seen = store.latest();
    SortedMap<String, String> batch = new TreeMap<>();
    try {
      tokens.renew(seen, host.clock().instant(), batch);
    } catch (RuntimeException failure) {
      LOG.atWarn().setCause(failure).log("the tokens of tasks cannot be renewed; trying again");
    }
    if (!batch.isEmpty()) {
      link.send(Payloads.frame(PayloadMessage.TYPE, payload(seen, List.of(), batch)));
    }
  }

  private boolean isConfirmed(Catalog seen) {
    return records.hasIncarnation() && records.isConfirmed(seen);
  }

  private void beat() {
    // Taken before the check, so that a pause of this process cannot make the check look newer.
    long ageMillis = Duration.ofNanos(host.nanoTime() - openedNanos).toMillis();
    Catalog seen = store.latest();
    hasConfirmed = isConfirmed(seen);
    List<String> found = shutdown.unreplaced(seen);
    List<String> unreplaced = found.isEmpty() ? null : found;
    Heartbeat sign =
        hasConfirmed
            ? new Heartbeat(true, ageMillis, records.exclusion(seen).orElse(null), unreplaced)
            : new Heartbeat(true, null, null, unreplaced);
    link.send(Payloads.frame(Heartbeat.TYPE, sign));
  }

  /**
   * Managers may give such a task up until the store has the connection, and its agent would not
   * learn that in time. The agent also needs a confirmation before it may start the task.
   */
  private boolean awaitsConfirmation(Catalog catalog, Task task) {
    return task.limits().lostAfterSeconds() != null
        && !task.isRunning()
        && !task.progress().isToStop()
        && records.hasIncarnation()
        && !(hasConfirmed && isConfirmed(catalog));
  }

  private void tell(List<Signal> due) {
    Catalog catalog = store.latest();
    if (due.contains(General.ANY_TASK_CHANGED)) {
      told.clear(); // A restored store may have lost the agent's reports.
    }
    if (due.contains(General.ANY_TASK_CHANGED) || due.contains(General.RETRY)) {
      isDelayed = false;
      List<Task> all =
          catalog.tasksOn(name.cluster(), name.instance()).stream().map(Versioned::value).toList();
      told.keySet().retainAll(all.stream().map(Task::id).collect(Collectors.toSet()));
      send(catalog, all);
      return;
    }
    List<Task> changed = new ArrayList<>();
    for (Signal signal : new LinkedHashSet<>(due)) {
      if (signal instanceof TaskChanged(String id)) {
        // Schedulers may start a task of the same name again, so one that has left is forgotten.
        present(catalog, id).ifPresentOrElse(changed::add, () -> told.remove(id));
      }
    }
    send(catalog, changed);
  }

  private Optional<Task> present(Catalog catalog, String id) {
    return catalog
        .task(name.cluster(), id)
        .map(Versioned::value)
        .filter(task -> !task.progress().isStopped() && task.instanceId().equals(name.instance()));
  }

  /** Sends those of {@code candidates} whose desired status the agent does not know. */
  private void send(Catalog catalog, List<Task> candidates) {
    List<PayloadMessage.OfTask> tasks = new ArrayList<>();
    SortedMap<String, String> batch = new TreeMap<>();
    TaskMessages messages =
        new TaskMessages(store, catalog, secrets.get(), new ChargeCheck(store, catalog, taken));
    for (Task task : candidates) {
      String id = task.id();
      TaskStatus desired = task.progress().desiredStatus();
      if (told.get(id) != desired && awaitsConfirmation(catalog, task)) {
        isDelayed = true;
      } else if (told.get(id) != desired) {
        try {
          messages
              .of(task)
              .ifPresentOrElse(
                  message -> {
                    tokens.begin(task, message, host.clock().instant(), batch);
                    tasks.add(message);
                    told.put(id, desired);
                  },
                  () -> isDelayed = true);
        } catch (OrdinalException | EcsException unavailable) {
          isDelayed = true;
          LOG.atWarn()
              .addKeyValue("task", task.taskArn())
              .setCause(unavailable)
              .log(
                  "the store did not answer about a task's secrets, token or charge; trying again");
        } catch (RuntimeException fault) {
          told.put(id, desired);
          // The instance's other tasks must still be sent.
          LOG.atError()
              .addKeyValue("task", task.taskArn())
              .setCause(fault)
              .log("a task cannot be sent to its agent");
        }
      }
    }
    if (!tasks.isEmpty()) {
      link.send(Payloads.frame(PayloadMessage.TYPE, payload(catalog, tasks, batch)));
    }
  }

  /** Agents expect ascending sequence numbers, also after a change of managers. Order IDs are. */
  private PayloadMessage payload(
      Catalog catalog, List<PayloadMessage.OfTask> tasks, SortedMap<String, String> batch) {
    return new PayloadMessage(
        catalog.cluster(name.cluster()).orElseThrow().clusterArn(),
        catalog.instance(name.cluster(), name.instance()).orElseThrow().containerInstanceArn(),
        host.randomUuid().toString(),
        catalog.order(),
        host.clock().millis(),
        tasks,
        tokens.message(batch));
  }
}
