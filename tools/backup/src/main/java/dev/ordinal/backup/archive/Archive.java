package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.catalog.Segments;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.format.Envelope;
import dev.ordinal.backup.format.Facts;
import dev.ordinal.client.HistoryId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pieces of one backup at its destination. A backup belongs to one history, and has one key or
 * none. All methods are thread-safe, and throw {@link BackupException}.
 */
public final class Archive implements AutoCloseable {
  /** The piece that makes a destination a backup. It never changes. */
  public static final String IDENTITY = "ordinal-backup";

  /** A listing is not atomic: during a merge it can miss both the old segments and the new one. */
  private static final int LISTINGS_MAX = 3;

  private final Destination destination;
  private final Envelope envelope;
  private final long history;

  private Archive(Destination destination, byte[] identity, @Nullable BackupKey key) {
    String address = destination.addressOf(IDENTITY);
    this.destination = destination;
    this.envelope = Envelope.of(identity, address, key);
    this.history = new Facts(envelope.open(IDENTITY, identity, address), address).get("history");
  }

  /** Opens an existing backup. Closing it closes {@code destination}. */
  public static Archive open(Destination destination, @Nullable BackupKey key) {
    Optional<byte[]> identity = destination.get(IDENTITY);
    if (identity.isEmpty()) {
      requireNoPieces(destination, destination.list(""));
      throw Kind.INVALID.of(
          "there is no backup in %s; 'ordinal backup save' makes one", destination);
    }
    return new Archive(destination, identity.get(), key);
  }

  /** Opens the backup of {@code history}, and begins one if the destination is empty. */
  public static Archive openFor(Destination destination, @Nullable BackupKey key, long history) {
    if (destination.get(IDENTITY).isEmpty()) {
      begin(destination, key, history);
    }
    Archive archive = open(destination, key);
    archive.requireHistory(history);
    return archive;
  }

  private static void begin(Destination destination, @Nullable BackupKey key, long history) {
    List<StoredObject> present =
        destination.list("").stream()
            .filter(object -> !object.name().startsWith(Destination.DRAFTS))
            .toList();
    if (present.isEmpty()) {
      byte[] content = Facts.content(Map.of("history", history));
      destination.putIfAbsent(
          IDENTITY, new Envelope(UUID.randomUUID(), key).seal(IDENTITY, content));
    } else if (destination.get(IDENTITY).isEmpty()) {
      requireNoPieces(destination, present);
      throw Kind.INVALID.of(
          "%s is not empty and is no backup: it has %s; name an empty or a new destination",
          destination, present.getFirst().name());
    }
  }

  private static void requireNoPieces(Destination destination, List<StoredObject> present) {
    if (present.stream().anyMatch(object -> isPiece(object.name()))) {
      throw Kind.DAMAGED.of("%s is missing", destination.addressOf(IDENTITY));
    }
  }

  /** Whether the format knows this name. Other objects at a destination are ignored. */
  public static boolean isPiece(String name) {
    return List.of(IDENTITY, BackupCatalog.FOLLOWER, JournalHead.NAME).contains(name)
        || BaseName.ofPiece(name).isPresent()
        || SegmentName.of(name).isPresent();
  }

  /** Refuses a store with another history, whose order IDs mean other transactions. */
  public void requireHistory(long ofStore) {
    if (ofStore != history) {
      throw Kind.REFUSED.of(
          "%s is a backup of history %s, but the store has history %s: it is another store, or was"
              + " restored; name a new destination",
          destination, new HistoryId(history), new HistoryId(ofStore));
    }
  }

  public UUID id() {
    return envelope.backup();
  }

  public long history() {
    return history;
  }

  public boolean isEncrypted() {
    return envelope.isEncrypted();
  }

  public Destination destination() {
    return destination;
  }

  /** Writes a piece durably, and returns its stored size. */
  public int write(String name, byte[] content) {
    byte[] piece = envelope.seal(name, content);
    destination.put(name, piece);
    return piece.length;
  }

  /** The content of a piece that may not exist. */
  public Optional<byte[]> find(String name) {
    return destination.get(name).map(piece -> envelope.open(name, piece, addressOf(name)));
  }

  /** The content of a piece that must exist. */
  public byte[] read(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  public Optional<Facts> findFacts(String name) {
    return find(name).map(content -> new Facts(content, addressOf(name)));
  }

  public BackupException missing(String name) {
    return Kind.DAMAGED.of("%s is missing", addressOf(name));
  }

  public String addressOf(Object name) {
    return destination.addressOf(name.toString());
  }

  public Optional<JournalHead> head() {
    return findFacts(JournalHead.NAME)
        .map(facts -> new JournalHead(facts.get("segment"), facts.get("order"), facts.get("time")));
  }

  public void writeHead(JournalHead head) {
    Map<String, Long> facts =
        Map.of("segment", head.segment(), "order", head.order(), "time", head.timeMillis());
    write(JournalHead.NAME, Facts.content(facts));
  }

  /** Lists the backup. Other processes may write, merge and prune meanwhile. */
  public BackupCatalog catalog() {
    BackupCatalog catalog = list();
    for (int i = 1; i < LISTINGS_MAX && !catalog.problems().isEmpty(); i++) {
      catalog = list();
    }
    return catalog;
  }

  private BackupCatalog list() {
    JournalHead head = head().orElse(null);
    return new BackupCatalog(sizes(""), head);
  }

  /** Lists only the journal. */
  public Segments segments() {
    return new Segments(sizes(SegmentName.FOLDER));
  }

  private Map<String, Long> sizes(String folder) {
    return destination.list(folder).stream()
        .collect(Collectors.toMap(StoredObject::name, StoredObject::bytes, (first, _) -> first));
  }

  @Override
  public void close() {
    destination.close();
  }

  @Override
  public String toString() {
    return destination.toString();
  }
}
