package dev.ordinal.manager.protocol;

/** The paths that agents connect to. They append {@link #SOCKET}. */
public final class AgentPaths {
  /** For the tasks to run. */
  public static final String COMMUNICATION = "/acs";

  /** For the metrics of tasks. */
  public static final String TELEMETRY = "/tcs";

  public static final String SOCKET = "/ws";

  private AgentPaths() {}
}
