package dev.ordinal.manager.protocol;

/** The paths that agents connect to. They append {@link #SOCKET}. */
public final class AgentPaths {
  /** For the tasks to run. */
  public static final String COMMUNICATION = "/acs";

  /** For the metrics of tasks. */
  public static final String TELEMETRY = "/tcs";

  public static final String SOCKET = "/ws";

  /** The parameter by which an agent says that it serves channels, in binary messages. */
  public static final String CHANNELS = "ordinalChannels";

  /**
   * The parameter with an ID that is new at each start of an agent that sends {@link AgentStatus}.
   */
  public static final String INCARNATION = "ordinalIncarnation";

  /** The limit of channels to one agent. */
  public static final int CHANNELS_MAX = 256;

  private AgentPaths() {}
}
