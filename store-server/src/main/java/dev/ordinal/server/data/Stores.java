package dev.ordinal.server.data;

import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.store.StateDatabase;
import dev.ordinal.journal.store.StateStore;
import java.nio.file.Path;

/**
 * How a replica reaches the log and the state on its disk. Whoever wants to see it bear a disk that
 * fails, puts one of those between.
 */
public interface Stores {
  Stores DIRECT = new Stores() {};

  /** What writes to {@code log}, also while a snapshot is installed. */
  default LogStore log(LogStore log) {
    return log;
  }

  /** What writes to {@code state}. */
  default StateStore state(StateStore state) {
    return state;
  }

  /** What the state writes its rows to. */
  default StateDatabase database(StateDatabase database) {
    return database;
  }

  /** The file system that holds {@code dir}, as it is now. */
  default Volume volume(Path dir) {
    return Volume.of(dir);
  }
}
