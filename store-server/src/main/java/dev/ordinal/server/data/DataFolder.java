package dev.ordinal.server.data;

import dev.ordinal.consensus.core.Image;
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
import dev.ordinal.server.snapshot.Installer;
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
  private final Image image;

  /**
   * Opens what is there, if it belongs to the node that {@code node} describes.
   *
   * @param stores how log and state are reached
   * @param failed told if the state cannot be made durable; the process must end then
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
      image = opened.image();
    } catch (RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  /** Throws {@link Damage} if the log must not vote. */
  static Opened.Clean openLog(Path dir) {
    return switch (RocksLog.open(dir)) {
      case Opened.Clean clean -> clean;
      case Opened.Torn(LogStore log, Image image, long group) -> {
        LOG.info("the last write was cut off; it was never acknowledged: group {}", group);
        yield new Opened.Clean(log, image);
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

  /** A snapshot that waits comes first: log and state may be between two of its steps. */
  private void install(Stores stores) {
    try {
      new Installer(dir, statePath(), Formatting.owner(identity), stores::log).run();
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

  /** The parts that grow, by name. */
  public Map<String, Path> parts() {
    return Map.of("log", DataDirectory.log(dir), Formatting.STATE, dir.resolve(Formatting.STATE));
  }

  /** The file system that holds it, as it is now. */
  public Volume volume() {
    return stores.volume(dir);
  }

  public Path dir() {
    return dir;
  }

  /** Where it is noted who started this disk: part of the log, whose votes depend on it. */
  public Path ownStarts() {
    return DataDirectory.log(dir).resolve("starts");
  }

  /** Where it is noted how often other nodes' disks were started. */
  public Path otherDisks() {
    return dir.resolve("disks");
  }

  /**
   * The others count on this disk: what it replaced, if it did, is worth nothing any more. Returns
   * at once.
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

  /** What snapshots are taken of. */
  public RocksStateStore state() {
    return state;
  }

  /** The files that log and state consist of, for whoever reads them again. */
  public Map<Part, Supplier<List<Path>>> tables() {
    return Map.of(Part.LOG, log::tables, Part.STATE, state::tables);
  }

  public Path statePath() {
    return dir.resolve(Formatting.STATE);
  }

  public LogStore log() {
    return log;
  }

  /** What its state was formatted with. */
  public Profile profile() {
    return Formatting.profile(dir);
  }

  /** What the log held when it was opened. */
  public Image image() {
    return image;
  }

  /** Who the members were when it was opened. */
  public Configuration configuration() {
    return image.stretch().configuration();
  }

  /** Makes all durable first, so that the next start has nothing to replay. */
  @Override
  public void close() {
    journal.close();
    log.close();
  }
}
