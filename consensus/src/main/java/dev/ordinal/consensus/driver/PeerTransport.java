package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Message;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between nodes. It may lose, delay, duplicate and reorder them, but must not
 * alter them. It must verify the sender's node ID, cluster and history. The core checks
 * configuration and membership.
 */
public interface PeerTransport {
  /**
   * Connects to the other members and hands everything they send to {@code inbound}, from any
   * thread. Called once.
   */
  void start(Inbound inbound);

  /**
   * Sends soon. Never blocks and never throws: a message that cannot be sent, or that finds its
   * peer's queue full, is dropped. Called from two threads of the driver at most; messages of one
   * thread should arrive in their order.
   */
  void send(int to, Message message);

  /**
   * This replica's disk has the write {@code group}. Called before any message that relies on it,
   * so that peers can later recognise a copy of the disk that lacks it. Never blocks.
   */
  default void durable(long group) {}

  /**
   * The event loop on which {@link Inbound} is always called, as an executor that runs tasks in
   * order; null if there is none. A driver may run its steps on it, and then answers a peer without
   * waking another thread.
   */
  default @Nullable ScheduledExecutorService loop() {
    return null;
  }

  /** Receives the transport's events. Never blocks and never throws; thread-safe. */
  interface Inbound {
    /** {@code message} came from node {@code from}. */
    void received(int from, Message message);

    /** A connection to {@code peer} was established. */
    void met(int peer);

    /** The connection to {@code peer} broke, which may mean that its process ended. */
    void lost(int peer);
  }
}
