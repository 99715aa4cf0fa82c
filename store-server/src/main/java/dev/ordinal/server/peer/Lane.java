package dev.ordinal.server.peer;

import dev.ordinal.consensus.core.Message;
import dev.ordinal.proto.peer.v1.Hello;

/**
 * Each peer gets two connections, to avoid head-of-line blocking: heartbeats and acknowledgements
 * never wait behind megabytes of entries.
 */
enum Lane {
  CONTROL(Hello.Lane.CONTROL),
  LOG(Hello.Lane.LOG);

  private final Hello.Lane wire;

  Lane(Hello.Lane wire) {
    this.wire = wire;
  }

  Hello.Lane wire() {
    return wire;
  }

  /** Messages that can carry entries use the log lane. */
  static Lane of(Message message) {
    return message instanceof Message.WithEntries ? LOG : CONTROL;
  }
}
