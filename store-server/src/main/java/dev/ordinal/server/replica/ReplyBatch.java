package dev.ordinal.server.replica;

/** Buffers the replies to one client, so that those of one slot are sent in one message. */
@FunctionalInterface
public interface ReplyBatch {
  /** For a callback that has sent its reply itself. */
  ReplyBatch NONE = () -> {};

  /** Sends the buffered replies; called once per slot. */
  void send();
}
