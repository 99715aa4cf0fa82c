package dev.ordinal.server.data;

import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.store.StateDatabase;
import dev.ordinal.journal.store.StateStore;
import java.nio.file.Path;

/** Hooks that wrap the log and the state of a replica. Tests use them to inject disk faults. */
public interface Stores {
  Stores DIRECT = new Stores() {};

  /** Wraps {@code log}, also while a snapshot is installed. */
  default LogStore log(LogStore log) {
    return log;
  }

  /** Wraps {@code state}. */
  default StateStore state(StateStore state) {
    return state;
  }

  /** Wraps the database that holds the rows of the state. */
  default StateDatabase database(StateDatabase database) {
    return database;
  }

  /** The file system that holds {@code dir}, as it is now. */
  default Volume volume(Path dir) {
    return Volume.of(dir);
  }
}
