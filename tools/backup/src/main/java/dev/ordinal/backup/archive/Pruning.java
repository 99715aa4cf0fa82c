package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.Expired;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Deletes what no kept moment needs. It can be interrupted at any step. */
public final class Pruning {
  /** An unfinished write that has made no progress for this long has been given up. */
  private static final Duration ABANDONED = Duration.ofDays(1);

  private final Archive archive;
  private final BackupCatalog catalog;
  private final Expired expired;
  private final List<BaseName> bases = new ArrayList<>();
  private final List<String> others = new ArrayList<>();

  /** Plans to keep every moment of the time {@code keep} before {@code now}. */
  public Pruning(Archive archive, Instant now, Duration keep) {
    this.archive = archive;
    this.catalog = archive.catalog();
    this.expired = Expired.before(now.minus(keep).toEpochMilli(), catalog);
    Instant abandoned = now.minus(ABANDONED);
    bases.addAll(expired.bases());
    catalog.unfinished().stream()
        .filter(base -> list(base + "/").stream().allMatch(piece -> isBefore(piece, abandoned)))
        .forEach(bases::add);
    expired.segments().forEach(segment -> others.add(segment.toString()));
    list(Destination.DRAFTS).stream()
        .filter(draft -> isBefore(draft, abandoned))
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

  /** Deletes the objects, once it has read the base that takes the place of the older ones. */
  public void run(Consumer<String> progress) throws InterruptedException {
    if (!expired.bases().isEmpty()) {
      requireIntact(expired.oldestKept().orElseThrow(), progress);
    }
    for (BaseName base : bases) {
      progress.accept("deleting the base at order ID %,d".formatted(base.order()));
      deleteBase(archive, base);
    }
    for (int i = 0; i < others.size(); i++) {
      progress.accept("deleting the journal: %d %%".formatted(100L * i / others.size()));
      archive.destination().delete(others.get(i));
    }
  }

  private void requireIntact(BaseName base, Consumer<String> progress) throws InterruptedException {
    try {
      new ChainReader(archive, progress).readBase(base, _ -> {});
    } catch (BackupException e) {
      throw e.kind() == Kind.DAMAGED
          ? Kind.DAMAGED.of(
              "nothing was pruned, since older bases may be needed: %s", e.getMessage())
          : e;
    }
  }

  /** Deletes a base. If that is interrupted, the rest counts as unfinished, not as damaged. */
  public static void deleteBase(Archive archive, BaseName base) {
    Destination destination = archive.destination();
    archive.write(base.marker(), new byte[0]);
    destination.delete(base.manifest());
    destination.list(base + "/").stream()
        .map(StoredObject::name)
        .filter(name -> !name.equals(base.marker()))
        .forEach(destination::delete);
    destination.delete(base.marker());
  }
}
