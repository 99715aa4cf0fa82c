package dev.ordinal.server.data;

import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.log.RocksLog;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.FlushPolicy;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateRefused;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.snapshot.SnapshotInstaller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data directory of one node, open: its identity, its log and its state. */
public final class DataFolder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);

  private final Path dir;
  private final Stores stores;
  private final Identity identity;
  private final RocksStateStore state;
  private final Journal journal;
  private final LogStore log;
  private final RecoveredState recovered;

  /**
   * Opens the directory if it belongs to {@code node}.
   *
   * @param stores wraps the log and the state
   * @param failed called if the state cannot be made durable; the process must then exit
   */
  public DataFolder(
      ServerConfig.Node node,
      StateMemory memory,
      Stores stores,
      Consumer<RuntimeException> failed) {
    dir = node.dir();
    this.stores = stores;
    identity = identify(node);
    install(stores);
    try {
      state =
          RocksStateStore.open(statePath(), Formatting.owner(identity), memory, stores::database);
      journal = openJournal(stores, failed);
    } catch (StateRefused e) {
      throw e.isLoss() ? damaged(statePath(), e) : e;
    } catch (StorageFailure e) {
      throw e.kind() == StorageFailure.Kind.CORRUPT ? damaged(statePath(), e) : e;
    }
    try {
      Opened.Clean opened = openLog(dir);
      log = stores.log(opened.log());
      recovered = opened.recovered();
    } catch (RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  /** Throws {@link Damage} if the log is corrupt, so that the node does not vote with it. */
  static Opened.Clean openLog(Path dir) {
    return switch (RocksLog.open(dir)) {
      case Opened.Clean clean -> clean;
      case Opened.Torn(LogStore log, RecoveredState recovered, long group) -> {
        LOG.info(
            "discarded a torn write at the end of the log, which was never acknowledged:"
                + " group {}",
            group);
        yield new Opened.Clean(log, recovered);
      }
      case Opened.Damaged(String reason) -> throw new Damage(Part.LOG, reason);
    };
  }

  private Journal openJournal(Stores stores, Consumer<RuntimeException> failed) {
    try {
      return Journal.open(stores.state(state), FlushPolicy.STANDARD, failed);
    } catch (RuntimeException e) {
      state.close();
      throw e;
    }
  }

  /** Finishes a pending snapshot installation first: log and state may not match until then. */
  private void install(Stores stores) {
    try {
      new SnapshotInstaller(dir, statePath(), Formatting.owner(identity), stores::log).run();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot install the snapshot in " + dir + ": " + e, e);
    }
  }

  private static Damage damaged(Path state, RuntimeException cause) {
    String found =
        cause instanceof StateRefused refused && refused.reason() == StateRefused.Reason.UNFORMATTED
            ? "the state in %s is missing".formatted(state)
            : String.valueOf(cause.getMessage());
    return new Damage(Part.STATE, found, cause);
  }

  private static Identity identify(ServerConfig.Node node) {
    UUID cluster = node.cluster();
    UUID expected = cluster == null ? DataDirectory.identify(node.dir()).clusterId() : cluster;
    return DataDirectory.identify(node.dir(), expected, node.number());
  }

  /** The directories that grow, by name. */
  public Map<String, Path> parts() {
    return Map.of("log", DataDirectory.log(dir), Formatting.STATE, dir.resolve(Formatting.STATE));
  }

  /** The current size and free space of its file system. */
  public Volume volume() {
    return stores.volume(dir);
  }

  public Path dir() {
    return dir;
  }

  /**
   * The file with this disk's boot history. It is in the log's directory, and is discarded with it.
   */
  public Path bootHistory() {
    return DataDirectory.log(dir).resolve("starts");
  }

  /** The file with the last boot of each peer's disk. */
  public Path otherDisks() {
    return dir.resolve("disks");
  }

  /**
   * Deletes the data that a {@link Renewal} set aside, in the background. Call it once this disk is
   * a member.
   */
  public void forgetFormer() {
    Renewal renewal = new Renewal(dir);
    if (renewal.hasFormer()) {
      Thread.ofPlatform().name("forget").daemon().start(renewal::forget);
    }
  }

  public Identity identity() {
    return identity;
  }

  public Journal journal() {
    return journal;
  }

  /** The database that snapshots are taken from. */
  public RocksStateStore state() {
    return state;
  }

  /** The table files of the log and the state, for the scrubber. */
  public Map<Part, Supplier<List<Path>>> tables() {
    return Map.of(Part.LOG, log::tables, Part.STATE, state::tables);
  }

  public Path statePath() {
    return dir.resolve(Formatting.STATE);
  }

  public LogStore log() {
    return log;
  }

  /** The profile that it was formatted with. */
  public Profile profile() {
    return Formatting.profile(dir);
  }

  /** What the log held when it was opened. */
  public RecoveredState recovered() {
    return recovered;
  }

  /** The cluster configuration at the time it was opened. */
  public Configuration configuration() {
    return recovered.range().configuration();
  }

  /** Flushes first, so that the next start has nothing to replay. */
  @Override
  public void close() {
    try (log) {
      journal.close();
    }
  }
}
