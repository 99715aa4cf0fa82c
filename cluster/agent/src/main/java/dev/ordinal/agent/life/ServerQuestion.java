package dev.ordinal.agent.life;

/**
 * One connection of a check from outside.
 *
 * @param port of the container
 * @param path for {@link Kind#GET}
 */
public record ServerQuestion(Kind kind, int port, String path) {
  /** What is done once the server has accepted. */
  public enum Kind {
    /** Nothing. */
    CONNECT,
    /** The agent ends its side without data. A server of any protocol then ends its own. */
    HANG_UP,
    GET
  }
}
