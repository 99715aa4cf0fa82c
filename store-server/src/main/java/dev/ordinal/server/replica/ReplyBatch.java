package dev.ordinal.server.replica;

/** Outcomes of one connection that leave together. */
@FunctionalInterface
public interface ReplyBatch {
  /** Nothing to send: the outcome left by itself. */
  ReplyBatch NONE = () -> {};

  /** Sends what was gathered; called once a slot. */
  void send();
}
