package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.History;
import java.util.List;

/** Clients that use a store, and record what they are told. */
public interface RecordedLoad extends AutoCloseable {
  /** Commits acknowledged so far. */
  long acknowledged();

  /** The highest order ID of those; 0: there are none. */
  long lastAcknowledged();

  /**
   * Stops the clients, waits for what is under way, reads everything once more, and reads the
   * journal. It needs a majority of the replicas.
   */
  History finish();

  /**
   * Stops the clients, and returns what they did and were told, where {@link #finish} fails: the
   * journal is not in it, nor what subscribers heard.
   */
  History unfinished();

  /** How the replicas at {@code addresses} disagree after {@link #finish}; empty if they do not. */
  List<String> disagreements(List<String> addresses, History history);

  @Override
  void close();
}
