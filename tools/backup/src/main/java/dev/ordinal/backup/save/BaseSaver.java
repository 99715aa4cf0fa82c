package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Pipeline;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.admin.BackupCalls;
import dev.ordinal.proto.backup.v1.BackupEnd;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Copies the state of a store at its newest order ID into a backup. */
public final class BaseSaver {
  /** The hold is short, so that the store soon drops it after a crash of this program. */
  private static final Duration LEASE = Duration.ofMinutes(10);

  private static final Duration RENEWAL = Duration.ofMinutes(1);

  private final SourceStore store;
  private final Archive archive;
  private final Consumer<String> progress;

  public BaseSaver(SourceStore store, Archive archive, Consumer<String> progress) {
    this.store = store;
    this.archive = archive;
    this.progress = progress;
  }

  /** Saves a base beside whatever journal the backup has, and replaces lost small pieces. */
  public BaseManifest save(Consumer<String> warnings) throws InterruptedException {
    BackupCatalog listing = archive.listing();
    store.requireContinuing(archive, BackupEnds.read(archive, listing)).ifPresent(warnings);
    listing.problems().stream().map(archive::addressOf).forEach(warnings);
    BaseManifest base = fromAnyReplica();
    archive.repair(archive.listing());
    return base;
  }

  private BaseManifest fromAnyReplica() throws InterruptedException {
    String hold = "%08x".formatted(ThreadLocalRandom.current().nextInt());
    for (int attempt = 1; ; attempt++) {
      try {
        return attempt(hold);
      } catch (OrdinalException e) {
        if (attempt == Retries.REPLICAS_MAX || !Retries.mayPass(e)) {
          throw e;
        }
        Retries.pause(attempt);
      }
    }
  }

  /**
   * Tries one replica.
   *
   * @param purpose keeps its hold apart from those of other bases that are being saved
   */
  BaseManifest attempt(String purpose) throws InterruptedException {
    BackupCatalog listing = archive.listing();
    BackupEnd end = BackupEnds.read(archive, listing);
    Hold hold = new Hold(archive.id() + "/" + purpose, end);
    try (BackupCalls.Replies parts = store.base(end)) {
      return copy(parts, listing.journalEnd().segment() + 1, hold);
    } finally {
      Retries.ifPossible(() -> store.release(hold.name));
    }
  }

  private BaseManifest copy(BackupCalls.Replies parts, long firstSegment, Hold hold)
      throws InterruptedException {
    byte[] first = next(parts);
    BaseHeader header = SourceStore.parse(first, BasePart.parser()).getHeader();
    archive.requireHistory(header.getHistory());
    if (header.getOrder() < hold.order) {
      throw Kind.UNAVAILABLE.of(
          "a replica offered order ID %,d, but the store is at %,d", header.getOrder(), hold.order);
    }
    BaseName name =
        new BaseName(
            header.getOrder(),
            header.getCompleteAtMillis(),
            firstSegment,
            ThreadLocalRandom.current().nextInt());
    archive.write(name.marker(), new byte[0]);
    BaseManifest base;
    try (Pieces pieces = new Pieces(name, header.getBytesEstimate())) {
      BasePart part = pieces.add(first);
      while (!part.hasTrailer()) {
        part = pieces.add(next(parts));
        hold.renewIfDue();
      }
      base = pieces.finish(part.getTrailer().getDigest().getRows());
      base.write(archive);
    } catch (OrdinalException | BackupException e) {
      Retries.ifPossible(() -> Pruning.deleteBase(archive, name));
      throw e;
    }
    // The manifest overrules the marker, so a destination may refuse deletions.
    Retries.ifPossible(() -> archive.destination().delete(name.marker()));
    Retries.ifPossible(
        () -> store.completed(archive, name.order(), name.timeMillis(), BackupEnds.of(header)));
    return base;
  }

  private byte[] next(BackupCalls.Replies parts) throws InterruptedException {
    return parts
        .next(store.timeout())
        .orElseThrow(() -> Kind.UNAVAILABLE.of("a replica ended a base before its last part"));
  }

  private final class Hold {
    private final String name;
    private final BackupEnd end;
    private final long order;
    private long renewedNanos = System.nanoTime();

    Hold(String name, BackupEnd end) {
      this.name = name;
      this.end = end;
      this.order = store.holdNewest(name, LEASE, end);
    }

    void renewIfDue() {
      if (System.nanoTime() - renewedNanos >= RENEWAL.toNanos()) {
        renewedNanos = System.nanoTime();
        Retries.ifPossible(() -> store.hold(name, order, LEASE, end));
      }
    }
  }

  /** Collects parts into pieces, which other threads compress and write. */
  private final class Pieces implements AutoCloseable {
    private final BaseName name;
    private final long bytesEstimate;
    private final Pipeline<Integer> writes = new Pipeline<>();
    private Frames frames = new Frames();
    private long count;
    private long receivedBytes;
    private long storedBytes;

    Pieces(BaseName name, long bytesEstimate) {
      this.name = name;
      this.bytesEstimate = bytesEstimate;
    }

    BasePart add(byte[] part) throws InterruptedException {
      if (frames.isFull()) {
        write();
      }
      frames.add(part);
      receivedBytes += part.length;
      return SourceStore.parse(part, BasePart.parser());
    }

    private void write() throws InterruptedException {
      if (writes.isFull()) {
        storedBytes += writes.take();
      }
      Frames full = frames;
      String piece = name.piece(count++);
      frames = new Frames();
      writes.add(() -> archive.write(piece, full.content()));
      progress.accept(
          "saving order ID %,d: %,d of about %,d MiB"
              .formatted(
                  name.order(), receivedBytes >> 20, Math.max(receivedBytes, bytesEstimate) >> 20));
    }

    BaseManifest finish(long rows) throws InterruptedException {
      write();
      while (!writes.isEmpty()) {
        storedBytes += writes.take();
      }
      return new BaseManifest(name, count, rows, storedBytes);
    }

    @Override
    public void close() {
      writes.close();
    }
  }
}
