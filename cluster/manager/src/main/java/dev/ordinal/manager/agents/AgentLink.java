package dev.ordinal.manager.agents;

import dev.ordinal.manager.channel.ChannelMultiplexer;
import java.time.Duration;
import java.util.Optional;

/** A connection to one agent. */
public interface AgentLink {
  /** Several heartbeats. A link closes if its agent answers none of their pings. */
  Duration SILENCE_MAX = Duration.ofSeconds(45);

  void send(String text);

  /** The channels of this connection; empty: the agent serves none. */
  default Optional<ChannelMultiplexer> channels() {
    return Optional.empty();
  }

  /** Closes the connection; the agent may do so too. */
  void close();
}
