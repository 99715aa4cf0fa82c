package dev.ordinal.manager.agents;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tells a dead agent from a busy one, long before its connection counts as lost. Thread-safe. */
public final class AgentPings {
  /** An agent answers a ping without its disk or its engine. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** No agent serves this kind, so it refuses the channel at once. */
  private static final String KIND = "ping";

  private final AgentChannels agents;

  /** The pings without an answer. Each ends with its agent's connection at the latest. */
  private final Map<AgentSession.Name, Ping> open = new ConcurrentHashMap<>();

  private record Ping(MessageChannel channel, long dueNanos) {}

  AgentPings(AgentChannels agents) {
    this.agents = agents;
  }

  /** Pings the agent of a task, unless a ping is on its way. */
  public void send(Task task) throws InterruptedException {
    AgentSession.Name name = name(task);
    if (open.containsKey(name)) {
      return;
    }
    try {
      Ping ping =
          new Ping(
              agents.open(name.cluster(), name.instance(), KIND, Map.of()),
              System.nanoTime() + PATIENCE.toNanos());
      if (open.putIfAbsent(name, ping) != null) {
        ping.channel().close();
      }
      Thread.startVirtualThread(() -> awaitEnd(name, ping));
    } catch (ChannelException away) {
      // The request itself fails at once, and says why.
    }
  }

  private void awaitEnd(AgentSession.Name name, Ping ping) {
    try (MessageChannel channel = ping.channel()) {
      boolean _ = channel.await(AgentLink.SILENCE_MAX);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } finally {
      open.remove(name, ping);
    }
  }

  /** Whether the agent's ping is overdue. It waits only for a ping that is not due yet. */
  public boolean isSilent(Task task) throws InterruptedException {
    Ping ping = open.get(name(task));
    return ping != null
        && !ping.channel().await(Duration.ofNanos(ping.dueNanos() - System.nanoTime()));
  }

  private static AgentSession.Name name(Task task) {
    return new AgentSession.Name(task.clusterName(), task.instanceId());
  }
}
