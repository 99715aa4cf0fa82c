package dev.ordinal.agent.life;

/** How a server has met one {@link ServerQuestion}. */
public sealed interface ServerAnswer {
  /** An answer in HTTP. */
  record Status(int code) implements ServerAnswer {}

  /** Any other outcome. */
  enum Plain implements ServerAnswer {
    REFUSED,
    /** No connection came about in time. */
    UNREACHABLE,
    /** The connection came about. The kernel does that even for a server that hangs. */
    ACCEPTED,
    /** The server has closed the connection without sending anything. */
    CLOSED,
    /** The server has sent something that is not HTTP. */
    FOREIGN,
    /** The agent could not ask, which says nothing about the server. */
    NOT_ASKED
  }
}
