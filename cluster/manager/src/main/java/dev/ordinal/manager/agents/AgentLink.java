package dev.ordinal.manager.agents;

/** A connection to one agent. */
public interface AgentLink {
  void send(String text);

  /** Closes the connection; the agent may do so too. */
  void close();
}
