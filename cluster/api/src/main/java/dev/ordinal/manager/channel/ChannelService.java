package dev.ordinal.manager.channel;

import java.io.IOException;
import tools.jackson.databind.JsonNode;

/** Serves the channels of one kind. */
public interface ChannelService {
  /**
   * Runs on a virtual thread of its own. The channel is closed when this returns. The message of an
   * {@link IOException} or an {@code EcsException} is sent to the other end.
   */
  void serve(JsonNode request, MessageChannel channel) throws IOException, InterruptedException;
}
