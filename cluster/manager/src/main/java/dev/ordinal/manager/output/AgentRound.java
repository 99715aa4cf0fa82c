package dev.ordinal.manager.output;

import com.google.common.collect.Iterables;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The requests of one call to several agents. An agent that fails to answer is waited for once, not
 * for each of its containers. Not thread-safe.
 */
public final class AgentRound {
  /** Pings at a time. Each takes one of the manager's channels. */
  private static final int PINGS_MAX = 32;

  private final AgentChannels agents;

  /** Why an agent did not answer, by the ID of its instance. */
  private final Map<String, ChannelException> unreachable = new HashMap<>();

  public AgentRound(AgentChannels agents) {
    this.agents = agents;
  }

  /** Pings the agents of these tasks together, so that the dead ones do not delay the others. */
  public void skipSilent(List<Task> tasks) throws InterruptedException {
    Map<String, Task> byInstance = new HashMap<>();
    tasks.forEach(task -> byInstance.put(task.instanceId(), task));
    if (byInstance.size() < 2) {
      return;
    }
    for (List<Task> some : Iterables.partition(byInstance.values(), PINGS_MAX)) {
      for (Task task : some) {
        agents.pings().send(task);
      }
      for (Task task : some) {
        if (agents.pings().isSilent(task)) {
          unreachable.put(
              task.instanceId(),
              new ChannelException(
                  "The agent of instance %s does not answer.".formatted(task.instanceId())));
        }
      }
    }
  }

  /** Sends {@code request} to the agent of a task. */
  public AgentOutput open(Task task, OutputRequest request)
      throws ChannelException, InterruptedException {
    ChannelException earlier = unreachable.get(task.instanceId());
    if (earlier != null) {
      throw earlier;
    }
    try {
      return AgentOutput.open(agents, task, request, unreachable);
    } catch (ChannelException e) {
      unreachable.put(task.instanceId(), e);
      throw e;
    }
  }
}
