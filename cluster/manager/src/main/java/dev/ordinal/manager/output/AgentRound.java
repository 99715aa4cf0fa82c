package dev.ordinal.manager.output;

import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.Task;
import java.util.HashMap;
import java.util.Map;

/**
 * The requests of one call to several agents. An agent that fails to answer is waited for once, not
 * for each of its containers. Not thread-safe.
 */
public final class AgentRound {
  private final AgentChannels agents;

  /** Why an agent did not answer, by the ID of its instance. */
  private final Map<String, ChannelException> unreachable = new HashMap<>();

  public AgentRound(AgentChannels agents) {
    this.agents = agents;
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
