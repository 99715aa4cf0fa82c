package dev.ordinal.manager.agents;

import dev.ordinal.manager.channel.MessageChannel;
import java.io.IOException;
import tools.jackson.databind.JsonNode;

/** Serves the channels of one kind that callers open, like a {@code ChannelService}. */
public interface CallerService {
  /** The service must check the caller's right on the cluster. */
  void serve(Caller caller, JsonNode request, MessageChannel channel)
      throws IOException, InterruptedException;
}
