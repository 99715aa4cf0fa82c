package dev.ordinal.manager.output;

import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.logs.LogQuery;
import tools.jackson.databind.JsonNode;

/** Answers a {@link LogQuery}. */
public record LogsService(ClusterStore store, AgentChannels agents) implements CallerService {
  @Override
  public void serve(Caller caller, JsonNode request, MessageChannel channel)
      throws ChannelException, InterruptedException {
    LogQuery query = ChannelRequest.read(request, LogQuery.class);
    LogRequest asked =
        new LogRequest(query, request.path(LogRequest.ALL_CONTAINERS).asBoolean(false));
    try (LogSession session = new LogSession(this, caller, asked, channel)) {
      session.run();
    }
  }
}
