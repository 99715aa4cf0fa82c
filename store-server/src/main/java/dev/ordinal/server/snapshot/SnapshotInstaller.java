package dev.ordinal.server.snapshot;

import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.Installation;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.log.RocksLog;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.store.StateRefused;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.proto.peer.v1.SnapshotManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Installs a downloaded snapshot at startup, in steps that survive a crash (rule R11). */
public final class SnapshotInstaller {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstaller.class);

  private final Path dir;
  private final Path state;
  private final StateOwner owner;
  private final UnaryOperator<LogStore> access;
  private final StagedSnapshot incoming;

  /**
   * For the data directory {@code dir}.
   *
   * @param state the folder of the state
   * @param access wraps the log
   */
  public SnapshotInstaller(Path dir, Path state, StateOwner owner, UnaryOperator<LogStore> access) {
    this.access = access;
    this.owner = owner;
    this.dir = dir;
    this.state = state;
    this.incoming = StagedSnapshot.of(dir);
  }

  /**
   * Runs the remaining steps. It skips a damaged log, which opening the log then reports.
   *
   * @throws IOException on a disk error; the next start tries again
   */
  public void run() throws IOException {
    while (step()) {
      LOG.info("a snapshot is being installed");
    }
  }

  /** Runs one step durably. Returns false if none was left. */
  boolean step() throws IOException {
    SnapshotManifest waiting = incoming.complete();
    if (waiting == null) {
      return false;
    }
    return switch (RocksLog.open(dir)) {
      case Opened.Clean(LogStore log, RecoveredState recovered) -> step(waiting, log, recovered);
      case Opened.Torn(LogStore log, RecoveredState recovered, long _) ->
          step(waiting, log, recovered);
      case Opened.Damaged _ -> false;
    };
  }

  /** A state that is damaged, or between two renames, has applied nothing. */
  private long applied() {
    try {
      return RocksStateStore.label(state, owner).slot().slot();
    } catch (StateRefused e) {
      if (e.isLoss()) {
        return 0;
      }
      throw e;
    } catch (StorageFailure e) {
      if (e.kind() == StorageFailure.Kind.CORRUPT) {
        return 0;
      }
      throw e;
    }
  }

  private boolean step(SnapshotManifest waiting, LogStore open, RecoveredState recovered)
      throws IOException {
    LogPoint point =
        new LogPoint(waiting.getSlot(), EntryHash.of(waiting.getEntryHash().toByteArray()));
    ConfigurationRange range =
        new ConfigurationRange(
            waiting.getConfigurationSince(),
            ConfigurationCodec.decode(waiting.getConfiguration().toByteArray()));
    try (LogStore log = access.apply(open)) {
      switch (Installation.of(recovered, applied(), point, range)) {
        case Installation.LogFirst(var changes) -> log.write(recovered.writeGroup() + 1, changes);
        case Installation.StateNext() -> {
          incoming.replace(state);
          incoming.drop();
        }
        case Installation.Needless() -> incoming.drop();
      }
    }
    return true;
  }
}
