package dev.ordinal.manager.agents;

import dev.ordinal.manager.channel.ChannelMultiplexer;
import java.util.Optional;

/** A connection to one agent. */
public interface AgentLink {
  void send(String text);

  /** The channels of this connection; empty: the agent serves none. */
  default Optional<ChannelMultiplexer> channels() {
    return Optional.empty();
  }

  /** Closes the connection; the agent may do so too. */
  void close();
}
