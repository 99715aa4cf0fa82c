package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.Expired;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.journal.codec.RecordCodec;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.RecordChain;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Deletes what no kept moment needs. It can be interrupted at any step. */
public final class Pruning {
  /** An unfinished write that has made no progress for this long has been given up. */
  private static final Duration ABANDONED = Duration.ofDays(1);

  private final Archive archive;
  private final BackupCatalog catalog;
  private final long keptMillis;
  private final Expired expired;
  private final List<BaseName> bases = new ArrayList<>();
  private final List<String> others = new ArrayList<>();

  /**
   * Plans to keep every moment of the time {@code keep} before {@code now}. It reads the base that
   * takes the place of the older ones, and keeps an older one if that is damaged.
   */
  public static Pruning plan(Archive archive, Instant now, Duration keep, Consumer<String> progress)
      throws InterruptedException {
    Inspector inspector = new Inspector(archive);
    Set<BaseName> damaged = new HashSet<>();
    ChainReader reader = new ChainReader(archive, progress);
    long keptMillis = now.minus(keep).toEpochMilli();
    while (true) {
      Pruning plan = new Pruning(archive, inspector.catalog(), now, keptMillis);
      if (plan.expired.bases().isEmpty()) {
        return plan;
      }
      BaseName kept = plan.expired.oldestKept().orElseThrow();
      try {
        if (reader.headerOf(kept).getTimeMillis() <= now.minus(keep).toEpochMilli()) {
          plan.requireIntact(kept, reader);
          return plan;
        }
        // A base can have commits of the instant after its time.
        keptMillis = kept.timeMillis() - 1;
      } catch (BackupException e) {
        e.throwUnlessDamage();
        if (!damaged.add(kept)) {
          throw Kind.DAMAGED.of(
              "nothing was pruned, since older bases may be needed: %s", e.getMessage());
        }
      }
    }
  }

  private Pruning(Archive archive, BackupCatalog catalog, Instant now, long keptMillis) {
    this.archive = archive;
    this.catalog = catalog;
    this.keptMillis = keptMillis;
    this.expired = Expired.before(keptMillis, catalog);
    Instant abandoned = now.minus(ABANDONED);
    bases.addAll(expired.bases());
    catalog.unfinished().stream()
        .filter(base -> list(base + "/").stream().allMatch(piece -> isBefore(piece, abandoned)))
        .forEach(bases::add);
    expired.segments().forEach(segment -> others.add(segment.toString()));
    list(Destination.DRAFTS).stream()
        .filter(draft -> draft.isDraft() && isBefore(draft, abandoned))
        .forEach(draft -> others.add(draft.name()));
  }

  private List<StoredObject> list(String folder) {
    return archive.destination().list(folder);
  }

  private static boolean isBefore(StoredObject object, Instant time) {
    return object.modified().isBefore(time);
  }

  /** The names of the objects to delete. */
  public List<String> objects() {
    List<String> names = new ArrayList<>();
    bases.forEach(base -> names.addAll(catalog.piecesOf(base)));
    names.addAll(others);
    return names;
  }

  public long bytes() {
    return catalog.bytesOf(objects());
  }

  /** How many finished bases are deleted. */
  public int expiredBases() {
    return expired.bases().size();
  }

  /** The first order ID that can be restored afterwards; 0 for a backup without a base. */
  public long firstKeptOrder() {
    return expired
        .oldestKept()
        .or(() -> catalog.chains().stream().map(Chain::base).findFirst())
        .map(BaseName::order)
        .orElse(0L);
  }

  /** What is wrong with the bases that should have taken the place of older ones. */
  public List<String> obstacles() {
    return catalog.bases().stream()
        .filter(base -> base.timeMillis() <= keptMillis && !bases.contains(base))
        .flatMap(base -> catalog.lossOf(base).stream())
        .map(archive::addressOf)
        .toList();
  }

  /** Deletes the objects. */
  public void run(Consumer<String> progress) {
    for (BaseName base : bases) {
      progress.accept("deleting the base at order ID %,d".formatted(base.order()));
      deleteBase(archive, base);
    }
    for (int i = 0; i < others.size(); i++) {
      progress.accept("deleting the journal: %d %%".formatted(100L * i / others.size()));
      archive.destination().delete(others.get(i));
    }
  }

  /** A backup that 0.3 saved can have the base of a reformatted store amid the old journal. */
  private void requireIntact(BaseName base, ChainReader reader) throws InterruptedException {
    reader.readBase(base, _ -> {});
    Digest digest = Digest.wrap(reader.headerOf(base).getJournalDigest().toByteArray());
    boolean fits =
        catalog.segments().current().stream()
            .filter(each -> each.afterOrder() <= base.order() && base.order() < each.lastOrder())
            .flatMap(reader::recordsOf)
            .filter(record -> record.getOrder() == base.order() + 1)
            .map(RecordCodec::fromMessage)
            .allMatch(new RecordChain(base.order(), digest)::isContinuedBy);
    if (!fits) {
      throw Kind.DAMAGED.of(
          "%s is of another store than the journal; move it away", archive.addressOf(base));
    }
  }

  /** Deletes a base. If that is interrupted, the rest counts as unfinished, not as damaged. */
  public static void deleteBase(Archive archive, BaseName base) {
    Destination destination = archive.destination();
    List<String> pieces = archive.piecesOf(base);
    if (!pieces.contains(base.marker()) && !mark(archive, base)) {
      // The destination may be full. Without a marker, the next pruning deletes a damaged base.
      destination.delete(base.piece(0));
      boolean _ = mark(archive, base);
    }
    destination.delete(base.manifest());
    pieces.stream().filter(name -> !name.equals(base.marker())).forEach(destination::delete);
    destination.delete(base.marker());
  }

  private static boolean mark(Archive archive, BaseName base) {
    try {
      archive.write(base.marker(), new byte[0]);
      return true;
    } catch (BackupException _) {
      return false;
    }
  }
}
