package dev.ordinal.backup.restore;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.internal.wire.RecordDecoder;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.terminal.MomentArgument;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The rows of a backup at one moment, and its transactions from there to a later one. */
public final class BackupSpan implements AutoCloseable {
  private final ChainReader reader;
  private final List<SegmentName> segments;
  private final BackupSnapshot start;
  private final StoreMoment last;

  private BackupSpan(
      Archive archive, List<SegmentName> segments, StoreMoment last, BackupSnapshot start) {
    this.reader = new ChainReader(archive, _ -> {});
    this.segments = segments;
    this.last = last;
    this.start = start;
  }

  /**
   * Loads the first moment. The archive must stay open while the span is read.
   *
   * @throws BackupException if the backup lacks a moment, or transactions between the two
   */
  public static BackupSpan open(
      Archive archive, MomentArgument since, MomentArgument until, Consumer<String> progress) {
    MomentFinder finder = new MomentFinder(archive, new Inspector(archive).inspect());
    long first = finder.find(since, Long.MAX_VALUE).order();
    // Only a chain that begins by the first moment has every transaction after it.
    RestorePoint end = finder.find(until, first);
    return new BackupSpan(
        archive,
        end.segments().stream().filter(segment -> segment.lastOrder() > first).toList(),
        new StoreMoment(
            OrderId.of(end.order()), finder.record(end.order()).flatMap(BackupSpan::time)),
        BackupSnapshot.open(archive, new MomentArgument.AtOrder(first), progress));
  }

  public BackupSnapshot start() {
    return start;
  }

  public StoreMoment last() {
    return last;
  }

  /** Passes each transaction that changes a key under the prefixes to {@code each}, in order. */
  public void forEach(List<Key> prefixes, BiConsumer<StoreMoment, List<Change>> each) {
    long passed = start.moment().order().value();
    for (SegmentName segment : segments) {
      for (Record record : reader.recordsOf(segment).toList()) {
        List<Change> changes =
            RecordDecoder.decode(record).changes().stream()
                .filter(change -> prefixes.stream().anyMatch(change.key()::startsWith))
                .toList();
        if (record.getOrder() > passed
            && record.getOrder() <= last.order().value()
            && !changes.isEmpty()) {
          passed = record.getOrder();
          each.accept(new StoreMoment(OrderId.of(passed), time(record)), changes);
        }
      }
    }
  }

  private static Optional<Instant> time(Record record) {
    return Optional.of(record.getTimeMillis())
        .filter(millis -> millis > 0)
        .map(Instant::ofEpochMilli);
  }

  @Override
  public void close() {
    start.close();
  }
}
