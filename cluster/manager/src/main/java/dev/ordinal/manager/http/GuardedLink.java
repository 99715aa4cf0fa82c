package dev.ordinal.manager.http;

import dev.ordinal.manager.agents.AgentLink;
import dev.ordinal.manager.channel.ChannelMultiplexer;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Closes an agent's connection at the first message or heartbeat after its right has ended. */
record GuardedLink(AgentLink link, BooleanSupplier isAllowed) implements AgentLink {
  @Override
  public void send(String text) {
    if (isAllowed.getAsBoolean()) {
      link.send(text);
    } else {
      link.close();
    }
  }

  @Override
  public Optional<ChannelMultiplexer> channels() {
    return link.channels();
  }

  @Override
  public void close() {
    link.close();
  }
}
