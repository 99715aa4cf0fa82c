package dev.ordinal.manager.protocol;

/** A sign of life. Agents that receive nothing for a while reconnect. */
public record Heartbeat(boolean healthy) {
  public static final String TYPE = "HeartbeatMessage";
}
