package dev.ordinal.scheduler.query;

/** A text that is no query; the message says where, and what could stand there. */
public final class MalformedQueryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MalformedQueryException(String message) {
    super(message);
  }
}
