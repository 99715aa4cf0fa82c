package dev.ordinal.manager.agents;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.Ack;
import dev.ordinal.manager.protocol.Heartbeat;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.secrets.SecretReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves one connection of an agent on its own thread: sends all tasks of the instance first, then
 * every change. It does not matter what earlier connections sent, as agents ignore tasks that they
 * already have.
 */
public final class AgentSession {
  private static final Logger LOG = LoggerFactory.getLogger(AgentSession.class);

  /** Half the time after which an agent gives up a silent connection. */
  static final Duration HEARTBEAT = Duration.ofSeconds(30);

  private final Host host;
  private final ClusterStore store;
  private final Presence presence;
  private final Supplier<SecretReader> secrets;
  private final Name name;
  private final AgentLink link;
  private final Duration heartbeat;
  private final Mailbox<Signal> signals;

  /** The last status sent for each task, by ID. */
  private final Map<String, TaskStatus> told = new TreeMap<>();

  private long heartbeatNanos;

  /** Whether a task was not sent. The next heartbeat tries it again. */
  private boolean isDelayed;

  /**
   * Creates a session; {@link #run} starts it.
   *
   * @param heartbeat the time between two heartbeats, whatever else is sent
   */
  AgentSession(
      ClusterStore store,
      Presence presence,
      Supplier<SecretReader> secrets,
      Name name,
      AgentLink link,
      Duration heartbeat) {
    this.host = store.host();
    this.signals = new Mailbox<>(host, Integer.MAX_VALUE);
    this.heartbeatNanos = host.nanoTime();
    this.secrets = secrets;
    this.store = store;
    this.presence = presence;
    this.name = name;
    this.link = link;
    this.heartbeat = heartbeat;
  }

  /** The instance that the agent belongs to. */
  record Name(String cluster, String instance) {}

  private sealed interface Signal {}

  private record TaskChanged(String id) implements Signal {}

  private enum General implements Signal {
    ANY_TASK_CHANGED,
    ENDED
  }

  /** The task came to the instance, was told to stop, or has left. */
  void taskChanged(String id) {
    signals.offer(new TaskChanged(id));
  }

  void anyTaskChanged() {
    signals.offer(General.ANY_TASK_CHANGED);
  }

  /** Tells the session that the connection is closed. */
  public void end() {
    signals.offer(General.ENDED);
  }

  /** Handles a message of the agent. Reports about tasks are API calls and do not come this way. */
  public void received(String text) {
    if (!text.contains(Ack.REFUSAL)) {
      return; // Nearly all are acknowledgements, which are not worth parsing.
    }
    JsonNode frame;
    try {
      frame = JsonMapper.shared().readTree(text);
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

  AgentLink link() {
    return link;
  }

  /**
   * Serves the agent until the connection ends.
   *
   * @param connection a unique name, which is published in the store
   */
  void run(String connection) {
    presence.connected(name.cluster(), name.instance(), connection);
    try {
      List<Signal> due = List.of(General.ANY_TASK_CHANGED);
      while (!due.contains(General.ENDED)) {
        tell(due);
        due = new ArrayList<>(List.of(next(connection)));
        due.addAll(signals.drain());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      link.close();
      presence.gone(name.cluster(), name.instance(), connection);
    }
  }

  /**
   * Waits for the next signal and sends heartbeats meanwhile. They are needed even while tasks
   * change, as most changes are not sent to the agent.
   */
  private Signal next(String connection) throws InterruptedException {
    while (true) {
      long patience = heartbeatNanos + heartbeat.toNanos() - host.nanoTime();
      Signal next = patience > 0 ? signals.poll(Duration.ofNanos(patience)) : null;
      if (next != null) {
        return next;
      }
      giveSignOfLife(connection);
      if (isDelayed) {
        return General.ANY_TASK_CHANGED;
      }
    }
  }

  private void giveSignOfLife(String connection) {
    heartbeatNanos = host.nanoTime();
    link.send(Payloads.frame(Heartbeat.TYPE, new Heartbeat(true)));
    if (!store.latest().isConnected(name.cluster(), name.instance())) {
      // The announcement failed, or the end of an older connection has removed it.
      presence.connected(name.cluster(), name.instance(), connection);
    }
  }

  private void tell(List<Signal> due) {
    Catalog catalog = store.latest();
    if (due.contains(General.ANY_TASK_CHANGED)) {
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
    TaskMessages messages = new TaskMessages(store, catalog, secrets.get());
    for (Task task : candidates) {
      String id = task.id();
      TaskStatus desired = task.progress().desiredStatus();
      if (told.get(id) != desired) {
        try {
          messages
              .of(task)
              .ifPresentOrElse(
                  message -> {
                    tasks.add(message);
                    told.put(id, desired);
                  },
                  () -> isDelayed = true);
        } catch (OrdinalException | EcsException unavailable) {
          isDelayed = true;
          LOG.atWarn()
              .addKeyValue("task", task.taskArn())
              .setCause(unavailable)
              .log("the store did not answer about a task's secrets; trying again");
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
      link.send(Payloads.frame(PayloadMessage.TYPE, payload(catalog, tasks)));
    }
  }

  /** Agents expect ascending sequence numbers, also after a change of managers. Order IDs are. */
  private PayloadMessage payload(Catalog catalog, List<PayloadMessage.OfTask> tasks) {
    return new PayloadMessage(
        catalog.cluster(name.cluster()).orElseThrow().clusterArn(),
        catalog.instance(name.cluster(), name.instance()).orElseThrow().containerInstanceArn(),
        host.randomUuid().toString(),
        catalog.order(),
        host.clock().millis(),
        tasks);
  }
}
