package dev.ordinal.manager.agents;

import dev.ordinal.client.OrdinalException;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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

  private final ClusterStore store;
  private final Presence presence;
  private final Supplier<SecretReader> secrets;
  private final Name name;
  private final AgentLink link;
  private final Duration heartbeat;
  private final BlockingQueue<Signal> signals = new LinkedBlockingQueue<>();

  /** The last status sent for each task. */
  private final Map<String, TaskStatus> told = new TreeMap<>();

  private long heartbeatNanos = System.nanoTime();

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
    this.secrets = secrets;
    this.store = store;
    this.presence = presence;
    this.name = name;
    this.link = link;
    this.heartbeat = heartbeat;
  }

  /** The instance that the agent belongs to. */
  record Name(String cluster, String instance) {}

  private enum Signal {
    TASKS_CHANGED,
    ENDED
  }

  void tasksChanged() {
    signals.add(Signal.TASKS_CHANGED);
  }

  /** Tells the session that the connection is closed. */
  public void end() {
    signals.add(Signal.ENDED);
  }

  /** Handles a message of the agent. Reports about tasks are API calls and do not come this way. */
  public void received(String text) {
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
      tell();
      for (Signal next = next(connection); next != Signal.ENDED; next = next(connection)) {
        tell();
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
      long patience = heartbeatNanos + heartbeat.toNanos() - System.nanoTime();
      Signal next = patience > 0 ? signals.poll(patience, TimeUnit.NANOSECONDS) : null;
      if (next != null) {
        return next;
      }
      giveSignOfLife(connection);
      if (isDelayed) {
        return Signal.TASKS_CHANGED;
      }
    }
  }

  private void giveSignOfLife(String connection) {
    heartbeatNanos = System.nanoTime();
    link.send(Payloads.frame(Heartbeat.TYPE, new Heartbeat(true)));
    if (!store.latest().isConnected(name.cluster(), name.instance())) {
      // The announcement failed, or the end of an older connection has removed it.
      presence.connected(name.cluster(), name.instance(), connection);
    }
  }

  private void tell() {
    Catalog catalog = store.latest();
    List<PayloadMessage.OfTask> tasks = new ArrayList<>();
    Set<String> present = new HashSet<>();
    TaskMessages messages = new TaskMessages(store, catalog, secrets.get());
    isDelayed = false;
    for (Versioned<Task> each : catalog.tasksOn(name.cluster(), name.instance())) {
      Task task = each.value();
      present.add(task.taskArn());
      TaskStatus desired = task.progress().desiredStatus();
      if (told.get(task.taskArn()) != desired) {
        try {
          messages
              .of(task)
              .ifPresentOrElse(
                  message -> {
                    tasks.add(message);
                    told.put(task.taskArn(), desired);
                  },
                  () -> isDelayed = true);
        } catch (OrdinalException | EcsException unavailable) {
          isDelayed = true;
          LOG.atWarn()
              .addKeyValue("task", task.taskArn())
              .setCause(unavailable)
              .log("the store did not answer about a task's secrets; trying again");
        } catch (RuntimeException fault) {
          told.put(task.taskArn(), desired);
          // The instance's other tasks must still be sent.
          LOG.atError()
              .addKeyValue("task", task.taskArn())
              .setCause(fault)
              .log("a task cannot be sent to its agent");
        }
      }
    }
    told.keySet().retainAll(present); // Schedulers may start a task of the same name again.
    if (!tasks.isEmpty()) {
      link.send(Payloads.frame(PayloadMessage.TYPE, payload(catalog, tasks)));
    }
  }

  /** Agents expect ascending sequence numbers, also after a change of managers. Order IDs are. */
  private PayloadMessage payload(Catalog catalog, List<PayloadMessage.OfTask> tasks) {
    return new PayloadMessage(
        catalog.cluster(name.cluster()).orElseThrow().clusterArn(),
        catalog.instance(name.cluster(), name.instance()).orElseThrow().containerInstanceArn(),
        UUID.randomUUID().toString(),
        catalog.order(),
        System.currentTimeMillis(),
        tasks);
  }
}
