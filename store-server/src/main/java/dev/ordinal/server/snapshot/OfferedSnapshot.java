package dev.ordinal.server.snapshot;

import com.google.protobuf.ByteString;
import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.journal.store.TableFile;
import dev.ordinal.proto.peer.v1.SnapshotFile;
import dev.ordinal.proto.peer.v1.SnapshotManifest;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshot that this replica offers to others. It is taken on demand, shared while it is fresh,
 * and deleted when idle. While it exists, the log is kept from its slot on, so that the receiver
 * can catch up from there.
 */
public final class OfferedSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(OfferedSnapshot.class);
  private static final long FRESH_NANOS = Duration.ofMinutes(2).toNanos();
  private static final long IDLE_NANOS = Duration.ofMinutes(1).toNanos();

  private record Taken(SnapshotManifest manifest, Set<String> names, Path dir, long takenNanos) {}

  private final Path dir;
  private final RocksStateStore state;
  private final StateOwner owner;
  private final LogStore log;
  private final Map<String, SnapshotFile> known = new HashMap<>();
  private @Nullable Taken taken;
  private long usedNanos;
  private volatile long heldSlot = Long.MAX_VALUE;

  /**
   * Deletes what an earlier process left in {@code dir}. {@code log} supplies the configuration.
   */
  public OfferedSnapshot(Path dir, RocksStateStore state, StateOwner owner, LogStore log) {
    this.dir = dir;
    this.state = state;
    this.owner = owner;
    this.log = log;
    drop();
  }

  /** The log after this slot must be kept; {@link Long#MAX_VALUE} if there is no snapshot. */
  public long heldSlot() {
    return heldSlot;
  }

  /** Null if this replica has not applied {@code slot} yet. */
  synchronized @Nullable SnapshotManifest offer(long slot) throws IOException {
    Taken present = taken;
    long now = System.nanoTime();
    if (present == null
        || present.manifest.getSlot() < slot
        || now - present.takenNanos > FRESH_NANOS) {
      present = take();
    }
    usedNanos = System.nanoTime();
    return present != null && present.manifest.getSlot() >= slot ? present.manifest : null;
  }

  /** The manifest of snapshot {@code id}; null if that is gone. */
  synchronized @Nullable SnapshotManifest manifest(String id) {
    Taken present = use(id);
    return present == null ? null : present.manifest;
  }

  /** A file of snapshot {@code id}; null if there is none any more. */
  synchronized @Nullable Path file(String id, String name) {
    Taken present = use(id);
    return present != null && present.names.contains(name) ? present.dir.resolve(name) : null;
  }

  private @Nullable Taken use(String id) {
    Taken present = taken;
    if (present == null || !present.manifest.getId().equals(id)) {
      return null;
    }
    usedNanos = System.nanoTime();
    return present;
  }

  /** Resets the idle timer. */
  synchronized void used() {
    usedNanos = System.nanoTime();
  }

  synchronized void sweep() {
    if (taken != null && System.nanoTime() - usedNanos > IDLE_NANOS) {
      drop();
    }
  }

  /** Pins the log before the copy begins, and cleans up if it fails. */
  private @Nullable Taken take() throws IOException {
    drop();
    heldSlot = state.head().slot().slot();
    try {
      taken = copy(UUID.randomUUID().toString());
      return taken;
    } finally {
      if (taken == null) {
        drop();
      }
    }
  }

  /**
   * Reads the slot and digests from the copy itself, so that they match its content. Returns null
   * if the current configuration is newer than the copy; the next attempt will succeed.
   */
  private @Nullable Taken copy(String id) throws IOException {
    long began = System.nanoTime();
    Files.createDirectories(dir);
    Path copy = dir.resolve(id);
    state.copyTo(copy);
    Map<String, SnapshotFile> files = digests(copy);
    Head head = RocksStateStore.label(copy, owner);
    ConfigurationRange range = log.range();
    if (range.since() > head.slot().slot()) {
      return null;
    }
    byte[] configuration = ConfigurationCodec.encode(range.configuration());
    SnapshotManifest manifest =
        label(SnapshotManifest.newBuilder(), head)
            .setConfiguration(ByteString.copyFrom(configuration))
            .setConfigurationSince(range.since())
            .setId(id)
            .addAllFiles(files.values())
            .build();
    heldSlot = manifest.getSlot();
    LOG.atInfo()
        .addKeyValue("slot", manifest.getSlot())
        .addKeyValue("files", manifest.getFilesCount())
        .addKeyValue("millis", (System.nanoTime() - began) / 1_000_000)
        .log("took a snapshot");
    return new Taken(manifest, files.keySet(), copy, System.nanoTime());
  }

  /** Sets the fields of {@code manifest} that describe the state. */
  static SnapshotManifest.Builder label(SnapshotManifest.Builder manifest, Head head) {
    return manifest
        .setSlot(head.slot().slot())
        .setEntryHash(ByteString.copyFrom(head.slot().entryHash().bytes()))
        .setSlotDigest(ByteString.copyFrom(head.slot().digest().bytes()))
        .setOrderId(head.order().order())
        .setJournalDigest(ByteString.copyFrom(head.order().digest().bytes()))
        .setHistory(head.history());
  }

  private Map<String, SnapshotFile> digests(Path copy) throws IOException {
    Map<String, SnapshotFile> files = new TreeMap<>();
    for (Path path : Folders.files(copy)) {
      String name = path.getFileName().toString();
      SnapshotFile file = known.get(name);
      boolean fixed = TableFile.isNamed(name);
      if (file == null || file.getBytes() != Files.size(path) || !fixed) {
        if (fixed) {
          requireWhole(path);
        }
        file =
            SnapshotFile.newBuilder()
                .setName(name)
                .setBytes(Files.size(path))
                .setSha256(Folders.sha256(path))
                .build();
      }
      files.put(name, file);
    }
    known.clear();
    known.putAll(files);
    return files;
  }

  /** The sender must verify the table: the receiver can only check that it got the same bytes. */
  private static void requireWhole(Path table) {
    String damage = TableFile.damage(table);
    if (damage != null) {
      throw new StorageFailure(
          StorageFailure.Kind.CORRUPT,
          "cannot send a snapshot of a damaged state: " + damage,
          null);
    }
  }

  /** Deletes the snapshot. Files that cannot be deleted are retried with the next one. */
  synchronized void drop() {
    heldSlot = Long.MAX_VALUE;
    taken = null;
    try {
      Folders.delete(dir);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("could not delete a snapshot");
    }
  }
}
