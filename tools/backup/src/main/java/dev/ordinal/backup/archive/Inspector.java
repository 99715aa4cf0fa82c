package dev.ordinal.backup.archive;

import com.google.common.collect.Maps;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Facts;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds out what a backup can restore. Names and manifests show lost pieces, and reading shows
 * damaged ones. Other processes may write, merge and prune meanwhile. Thread-safe.
 */
public final class Inspector {
  /** A listing is not atomic: during a merge it can miss both the old segments and the new one. */
  private static final int LISTINGS_MAX = 3;

  /** One inspection takes a few seconds, whatever the size of the backup. */
  private static final long READ_BYTES_MAX = 64 << 20;

  private static final int READ_PIECES_MAX = 500;

  /** A disk can change a piece without changing its size or its time. */
  private static final Duration REREAD_INTERVAL = Duration.ofHours(6);

  private final Archive archive;
  private final Map<BaseName, BaseManifest> manifests = new ConcurrentHashMap<>();
  private final Map<String, Seen> seen = new ConcurrentHashMap<>();

  /** A listed piece, when it was last read, and whether it has changed since. */
  private record Seen(StoredObject object, Instant read, boolean hasChanged) {
    Seen then(Seen listed) {
      return object.equals(listed.object) ? this : new Seen(listed.object, Instant.MIN, true);
    }
  }

  public Inspector(Archive archive) {
    this.archive = archive;
  }

  /** Lists the backup, and reads only its small pieces. */
  public BackupCatalog catalog() {
    BackupCatalog catalog = assess();
    List<String> before = List.of();
    for (int i = 1; i < LISTINGS_MAX && !before.containsAll(catalog.problems()); i++) {
      before = catalog.problems();
      catalog = assess();
    }
    return catalog;
  }

  /** Also reads pieces up to a bound: suspects, those of the latest moment, and then older ones. */
  public BackupCatalog inspect() {
    BackupCatalog catalog = catalog();
    return read(catalog, Stream.concat(ofLatest(catalog), catalog.names().reversed().stream()));
  }

  /**
   * The same for a follower, which calls it again and again. Each call goes on through the pieces
   * of the latest moment. It reads older ones only if they have changed.
   */
  public BackupCatalog scrub() {
    BackupCatalog catalog = catalog();
    Map<String, Instant> times = new HashMap<>();
    seen.forEach((name, piece) -> times.put(name, piece.read));
    return read(
        catalog,
        ofLatest(catalog)
            .sorted(Comparator.comparing(name -> times.getOrDefault(name, Instant.MIN))));
  }

  /** Tells other readers which pieces are damaged. They read those first. */
  public void publishDamage() {
    Set<String> names = new HashSet<>(suspects());
    // Only a suspect that has not been read yet stays one.
    names.removeIf(name -> due(name).isEmpty());
    archive.damage().keySet().stream().filter(seen::containsKey).forEach(names::add);
    if (!names.equals(suspects()) || archive.damage().containsKey(Archive.SUSPECTS)) {
      archive.write(Archive.SUSPECTS, Facts.content(Maps.asMap(names, _ -> 1L)));
    }
  }

  /** How many pieces of bases and of the journal this has not read. */
  public long unread() {
    return seen.values().stream().filter(piece -> piece.read.equals(Instant.MIN)).count();
  }

  public BaseManifest manifest(BaseName base) {
    return manifests.computeIfAbsent(base, _ -> BaseManifest.read(archive, base));
  }

  private BackupCatalog list() {
    boolean _ = archive.check(Archive.IDENTITY);
    BackupCatalog listing = archive.listing(this::note);
    seen.keySet().removeIf(name -> !listing.has(name));
    manifests.keySet().retainAll(Set.copyOf(listing.bases()));
    return listing;
  }

  private void note(List<StoredObject> objects) {
    for (StoredObject object : objects) {
      String name = object.name();
      if (BaseName.ofPiece(name).isPresent() || SegmentName.of(name).isPresent()) {
        seen.merge(name, new Seen(object, Instant.MIN, false), Seen::then);
      }
    }
  }

  private BackupCatalog assess() {
    // In this order, the listing has all that the receipt counts.
    long recorded = archive.receipt();
    BackupCatalog listing = list();
    Map<String, String> defects = new HashMap<>();
    for (Chain chain : listing.chains()) {
      mismatch(chain.base(), listing)
          .ifPresent(problem -> defects.put(chain.base().toString(), problem));
    }
    if (!listing.has(Archive.IDENTITY)) {
      defects.put(Archive.IDENTITY, Archive.IDENTITY + " is missing");
    }
    if (recorded > listing.lastOrder() && listing.losses().isEmpty()) {
      defects.put(
          BaseName.FOLDER,
          "%s* is missing: order ID %,d was saved, but no base leads to it"
              .formatted(BaseName.FOLDER, recorded));
    }
    defects.putAll(archive.damage());
    return listing.with(defects);
  }

  private Optional<String> mismatch(BaseName base, BackupCatalog listing) {
    try {
      return manifest(base).mismatch(listing);
    } catch (BackupException e) {
      e.throwUnlessDamage();
      return Optional.of(archive.problemOf(e));
    }
  }

  private static Stream<String> ofLatest(BackupCatalog catalog) {
    return catalog.chainAt(Long.MAX_VALUE).stream()
        .flatMap(chain ->
            Stream.concat(
                catalog.piecesOf(chain.base()).stream(),
                chain.segments().stream().map(SegmentName::toString)));
  }

  private Set<String> suspects() {
    return archive.findFacts(Archive.SUSPECTS).map(Facts::names).orElse(Set.of());
  }

  private Optional<StoredObject> due(String name) {
    Instant stale = Instant.now().minus(REREAD_INTERVAL);
    return Optional.ofNullable(seen.get(name))
        .filter(piece -> piece.read.isBefore(stale))
        .map(Seen::object);
  }

  private BackupCatalog read(BackupCatalog catalog, Stream<String> wanted) {
    Stream<String> changed =
        seen.values().stream().filter(Seen::hasChanged).map(piece -> piece.object.name());
    List<StoredObject> due =
        Stream.of(suspects().stream().sorted(), changed, wanted)
            .flatMap(names -> names)
            .distinct()
            .flatMap(name -> due(name).stream())
            .limit(READ_PIECES_MAX)
            .toList();
    Map<String, String> before = archive.damage();
    try {
      check(due.iterator());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BackupException(Kind.UNAVAILABLE, "interrupted", e);
    }
    return before.equals(archive.damage()) ? catalog : catalog();
  }

  private void check(Iterator<StoredObject> due) throws InterruptedException {
    try (Pipeline<StoredObject> reads = new Pipeline<>()) {
      long bytes = 0;
      while (true) {
        while (!reads.isFull() && due.hasNext() && bytes < READ_BYTES_MAX) {
          StoredObject piece = due.next();
          bytes += piece.bytes();
          reads.add(() -> {
            boolean _ = archive.check(piece.name());
            return piece;
          });
        }
        if (reads.isEmpty()) {
          return;
        }
        StoredObject piece = reads.take();
        seen.put(piece.name(), new Seen(piece, Instant.now(), false));
      }
    }
  }
}
