package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pieces of one backup at its destination. A backup belongs to one history, and has one key or
 * none. All methods are thread-safe, and throw {@link BackupException}.
 */
public final class Archive implements AutoCloseable {
  /** The piece that makes a destination a backup. It never changes. */
  public static final String IDENTITY = "ordinal-backup";

  /** The piece that has the last order ID which the store has recorded for this backup. */
  private static final String RECEIPT = "receipt";

  /** The piece in which a follower names the pieces that it has found damaged. */
  static final String SUSPECTS = "damaged";

  private final GuardedDestination destination;
  private final Runnable otherProof;
  private final Envelope envelope;
  private final long history;

  /** What was wrong with a piece when it was last read, by name. */
  private final Map<String, String> damage = new ConcurrentHashMap<>();

  private Archive(Destination destination, ArchiveIdentity identity, Runnable otherProof) {
    this.destination = new GuardedDestination(destination, this::requireInPlace);
    this.otherProof = otherProof;
    this.envelope = identity.envelope();
    this.history = identity.history();
  }

  /** Opens an existing backup. Closing it closes {@code destination}. */
  public static Archive open(Destination destination, @Nullable BackupKey key) {
    return ArchiveIdentity.find(destination, key)
        .map(identity -> new Archive(destination, identity, () -> {}))
        .orElseThrow(() ->
            Kind.INVALID.of(
                "there is no backup in %s; 'ordinal backup save' makes one", destination));
  }

  /** Opens the backup of {@code history}, and begins one if the destination is empty. */
  public static Archive openFor(Destination destination, @Nullable BackupKey key, long history) {
    if (ArchiveIdentity.find(destination, key).isEmpty()) {
      begin(destination, new ArchiveIdentity(new Envelope(UUID.randomUUID(), key), history));
    }
    Archive archive = open(destination, key);
    archive.requireHistory(history);
    return archive;
  }

  /** Whether {@code key} opens the backup in {@code destination}; empty if it has no data. */
  public static Optional<Boolean> opensWith(Destination destination, BackupKey key) {
    try {
      return ArchiveIdentity.find(destination, key).map(_ -> true);
    } catch (BackupException e) {
      if (e.kind() == Kind.DAMAGED && ArchiveIdentity.isLostWithAllData(destination)) {
        return Optional.empty();
      }
      // A wrong bucket is invalid too, and then the listing fails.
      if (e.kind() != Kind.INVALID || destination.list("").isEmpty()) {
        throw e;
      }
      return Optional.of(false);
    }
  }

  /**
   * The same backup, which does not begin again in an emptied destination by itself. While {@link
   * #IDENTITY} is missing, {@code proof} runs before each change, and throws to refuse it. If it
   * passes, that piece is written again, because a head alone does not identify a backup.
   */
  public Archive requiring(Runnable proof) {
    ArchiveIdentity identity = new ArchiveIdentity(envelope, history);
    return new Archive(
        destination.target(),
        identity,
        () -> {
          proof.run();
          identity.putIfAbsent(destination.target());
        });
  }

  /** Another process may be doing the same. */
  private static void begin(Destination destination, ArchiveIdentity identity) {
    for (StoredObject object : destination.list("")) {
      if (!object.isDraft() && !isPiece(object.name())) {
        throw Kind.INVALID.of(
            "%s is not empty and is no backup: it has %s; name an empty or a new destination",
            destination, object.name());
      }
    }
    identity.putIfAbsent(destination);
  }

  /** Whether {@code destination} has a backup, or what is left of one. */
  public static boolean hasPieces(Destination destination) {
    return destination.list("").stream().anyMatch(each -> isPiece(each.name()));
  }

  /** Whether the format knows this name. Other objects at a destination are ignored. */
  public static boolean isPiece(String name) {
    return List.of(IDENTITY, RECEIPT, SUSPECTS, BackupCatalog.FOLLOWER, JournalHead.NAME)
            .contains(name)
        || BaseName.ofPiece(name).isPresent()
        || SegmentName.of(name).isPresent();
  }

  /** Refuses a store with another history, whose order IDs mean other transactions. */
  public void requireHistory(long ofStore) {
    if (ofStore != history) {
      throw Kind.CONFLICT.of(
          "%s is a backup of history %s, but the store has history %s: it is another store, or was"
              + " restored; name a new destination",
          destination, new HistoryId(history), new HistoryId(ofStore));
    }
  }

  /** Throws if another backup is in the place of this one. Each change begins with this check. */
  public void requireInPlace() {
    Optional<byte[]> identity =
        BackupException.unlessDamaged(() -> destination.get(IDENTITY)).flatMap(piece -> piece);
    if (identity.isEmpty()) {
      otherProof.run();
    } else if (envelope.isOfAnother(identity.get(), addressOf(IDENTITY))) {
      throw Kind.CONFLICT.of(
          "%s now holds another backup; check its mount, and that it has only one follower",
          destination);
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
    damage.remove(name);
    return piece.length;
  }

  /** The content of a piece that may not exist. */
  public Optional<byte[]> find(String name) {
    return load(name, piece -> envelope.open(name, piece, addressOf(name)));
  }

  /** Reads a piece, and returns whether it is intact. Later listings know of its damage. */
  boolean check(String name) {
    UnaryOperator<byte[]> checking =
        piece -> {
          envelope.check(name, piece, addressOf(name));
          return piece;
        };
    return BackupException.unlessDamaged(() -> load(name, checking).isPresent()).orElse(false);
  }

  private Optional<byte[]> load(String name, UnaryOperator<byte[]> opening) {
    try {
      Optional<byte[]> content = destination.get(name).map(opening);
      damage.remove(name);
      return content;
    } catch (BackupException e) {
      e.throwUnlessDamage();
      damage.put(name, problemOf(e));
      throw e;
    }
  }

  /** The message of a failure, without the address of the destination at its start. */
  String problemOf(BackupException failure) {
    return String.valueOf(failure.getMessage())
        .replaceFirst("^" + Pattern.quote(addressOf("")), "");
  }

  /** What is wrong with the pieces that were read, by name. */
  Map<String, String> damage() {
    return Map.copyOf(damage);
  }

  /** The content of a piece that must exist. */
  public byte[] read(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  /** The facts of a small piece; empty if it is missing or damaged. No restore needs one. */
  public Optional<Facts> findFacts(String name) {
    return BackupException.unlessDamaged(() -> new Facts(read(name), addressOf(name)));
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

  /** The last order ID that the store has recorded for this backup; 0 if none is known. */
  public long receipt() {
    return findFacts(RECEIPT).map(facts -> facts.get("order")).orElse(0L);
  }

  public void raiseReceipt(long order) {
    if (order > receipt()) {
      write(RECEIPT, Facts.content(Map.of("order", order)));
    }
  }

  /** Writes the small pieces again that are lost. Only a saver whose store continues it may. */
  public void repair(BackupCatalog catalog) {
    if (!check(IDENTITY)) {
      write(IDENTITY, new ArchiveIdentity(envelope, history).content());
    }
    if (catalog.missingHead().isPresent()) {
      writeHead(catalog.journalEnd());
    }
    catalog.chains().stream()
        .map(Chain::base)
        .filter(base -> !catalog.isIntact(base.manifest()))
        .flatMap(
            base -> BackupException.unlessDamaged(() -> BaseManifest.read(this, base)).stream())
        .forEach(manifest -> manifest.write(this));
  }

  /** The backup by its names alone. Only an {@link Inspector} knows whether a base is whole. */
  public BackupCatalog listing() {
    return listing(_ -> {});
  }

  BackupCatalog listing(Consumer<List<StoredObject>> observer) {
    JournalHead head = head().orElse(null);
    List<StoredObject> objects = destination.list("");
    observer.accept(objects);
    Map<String, Long> sizes = sizes(objects);
    damage.keySet().retainAll(sizes.keySet());
    return new BackupCatalog(sizes, head, damage());
  }

  /** Lists only the journal. */
  public Segments segments() {
    return new Segments(sizes(destination.list(SegmentName.FOLDER)), damage());
  }

  /** The names of the pieces that a base has now. */
  List<String> piecesOf(BaseName base) {
    return destination.list(base + "/").stream()
        .map(StoredObject::name)
        .filter(Archive::isPiece)
        .toList();
  }

  static Map<String, Long> sizes(List<StoredObject> objects) {
    return objects.stream()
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
