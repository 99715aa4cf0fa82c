package dev.ordinal.backup.save;

import com.google.protobuf.ByteString;
import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.proto.backup.v1.BackupEnd;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.Change;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.store.v1.Record;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the end of a backup in its bases and segments. Each call to the store carries it. */
final class BackupEnds {
  private BackupEnds() {}

  /**
   * The end according to the newest intact pieces. An unfinished base counts: it may be finished.
   */
  static BackupEnd read(Archive archive, BackupCatalog catalog) {
    ChainReader reader = new ChainReader(archive, _ -> {});
    List<BaseName> bases =
        Stream.concat(catalog.bases().stream(), catalog.unfinished().stream()).sorted().toList();
    BackupEnd base =
        lastIntact(bases, reader::headerOf)
            .map(BackupEnds::of)
            .orElse(BackupEnd.getDefaultInstance());
    BackupEnd end = through(base, catalog.segments().current(), reader);
    long recorded = archive.receipt();
    long reached = Math.max(end.getOrder(), Math.max(recorded, catalog.lastOrder()));
    return end.toBuilder().setReachedOrder(reached).setRecordedOrder(recorded).build();
  }

  /** The end of a base with those of {@code segments} that follow it. */
  static BackupEnd through(BackupEnd base, List<SegmentName> segments, ChainReader reader) {
    List<SegmentName> later =
        segments.stream()
            .filter(segment -> segment.lastOrder() >= base.getOrder())
            .sorted(Comparator.comparingLong(SegmentName::lastOrder))
            .toList();
    List<SegmentName> withRecords =
        later.stream().filter(segment -> segment.lastOrder() > segment.afterOrder()).toList();
    BackupEnd end = after(base, lastIntact(withRecords, reader::batchesOf).orElse(List.of()));
    if (!later.isEmpty() && !withRecords.contains(later.getLast())) {
      end = after(end, lastIntact(later, reader::batchesOf).orElse(List.of()));
    }
    return end;
  }

  private static <N, T> Optional<T> lastIntact(List<N> names, Function<N, T> reader) {
    return names.reversed().stream()
        .flatMap(name -> BackupException.unlessDamaged(() -> reader.apply(name)).stream())
        .findFirst();
  }

  static BackupEnd of(BaseHeader base) {
    return BackupEnd.newBuilder()
        .setOrder(base.getOrder())
        .setReachedOrder(base.getOrder())
        .setJournalDigest(copy(base.getJournalDigest()))
        .setTimeMillis(base.getTimeMillis())
        .setSlot(base.getSlot())
        .build();
  }

  /** The end once {@code batches} are saved. It parses them only from the last transaction on. */
  static BackupEnd after(BackupEnd before, List<ChangeBatch> batches) {
    long idle =
        batches.reversed().stream()
            .takeWhile(each -> each.getLastOrder() == each.getAfterOrder())
            .count();
    BackupEnd.Builder end = before.toBuilder();
    batches.stream()
        .skip(Math.max(0, batches.size() - idle - 1))
        .flatMap(batch -> ChainReader.changesOf(batch, "a batch of changes").stream())
        .forEach(change -> advance(end, change));
    return end.setJournalDigest(copy(end.getJournalDigest()))
        .setReachedOrder(Math.max(end.getReachedOrder(), end.getOrder()))
        .build();
  }

  private static void advance(BackupEnd.Builder end, Change change) {
    if (change.hasRecord() && change.getOrder() > end.getOrder()) {
      Record record = change.getRecord();
      end.setOrder(record.getOrder())
          .setJournalDigest(record.getDigest())
          .setTimeMillis(record.getTimeMillis())
          .setSlot(record.getSlot());
    } else if (change.getOrder() == end.getOrder()) {
      end.setSlot(Math.max(end.getSlot(), change.getSlot()));
    }
  }

  /** A parsed message shares the memory of its whole piece. */
  private static ByteString copy(ByteString digest) {
    return ByteString.copyFrom(digest.toByteArray());
  }
}
