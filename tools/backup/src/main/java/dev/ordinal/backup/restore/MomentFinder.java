package dev.ordinal.backup.restore;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Catalog;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.client.OrderId;
import dev.ordinal.proto.backup.v1.Change;
import dev.ordinal.proto.backup.v1.ChangeList;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.terminal.MomentArgument;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the order ID that a moment means in a backup, and the transactions around it. */
public final class MomentFinder {
  private final Archive archive;
  private final Catalog catalog;
  private final ChainReader reader;

  public MomentFinder(Archive archive, Catalog catalog) {
    this.archive = archive;
    this.catalog = catalog;
    this.reader = new ChainReader(archive, _ -> {});
  }

  /**
   * The point that restores {@code moment}.
   *
   * @param baseMax the order ID of the newest base that may be used
   * @throws BackupException if the backup does not have the moment, or misses a piece for it
   */
  public RestorePoint find(MomentArgument moment, long baseMax) {
    long order =
        switch (moment) {
          case MomentArgument.Latest() -> catalog.lastOrder();
          case MomentArgument.AtOrder(OrderId given) -> given.value();
          case MomentArgument.AtTime(Instant time) -> orderAt(time);
        };
    Chain chain =
        catalog
            .chainAt(Math.min(order, baseMax))
            .orElseThrow(() -> outOfRange("order ID %,d".formatted(order), baseMax));
    // Only an explicit order ID says that the operator knows of no later transaction to restore.
    boolean needsEnd = order == chain.lastOrder() && !(moment instanceof MomentArgument.AtOrder);
    Optional<String> missing = chain.gap().or(catalog::missingHead);
    if ((order > chain.lastOrder() || needsEnd) && missing.isPresent()) {
      throw Kind.DAMAGED.of(
          "%s; the last moment before that is order ID %d",
          archive.addressOf(missing.get()), chain.lastOrder());
    }
    if (order > chain.lastOrder()) {
      throw outOfRange("order ID %,d".formatted(order), baseMax);
    }
    return new RestorePoint(chain, order);
  }

  /** The last order ID that is known to be at or before {@code time}. */
  private long orderAt(Instant time) {
    long millis = time.toEpochMilli();
    List<SegmentName> all = catalog.segments().current();
    List<SegmentName> earlier =
        all.stream().takeWhile(segment -> segment.latestMillis() <= millis).toList();
    List<Record> around =
        earlier.size() == all.size() ? List.of() : records(all.get(earlier.size())).toList();
    long until =
        around.stream()
            .filter(record -> record.getTimeMillis() > millis)
            .map(Record::getOrder)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return Stream.of(
            earlier.stream().filter(each -> each.latestMillis() > 0).map(SegmentName::lastOrder),
            around.stream().filter(each -> each.getTimeMillis() > 0).map(Record::getOrder),
            catalog.chains().stream()
                .map(Chain::base)
                .filter(base -> base.timeMillis() <= millis)
                .map(BaseName::order))
        .flatMap(orders -> orders)
        .filter(order -> order < until && catalog.chainAt(order).isPresent())
        .max(Comparator.naturalOrder())
        .orElseThrow(() -> outOfRange(MomentArgument.text(time), Long.MAX_VALUE));
  }

  /** The transaction with this order ID, if the journal of the backup has it. */
  public Optional<Record> record(long order) {
    return catalog.segments().current().stream()
        .filter(segment -> segment.afterOrder() < order && order <= segment.lastOrder())
        .findFirst()
        .flatMap(segment -> records(segment).filter(each -> each.getOrder() == order).findFirst());
  }

  private Stream<Record> records(SegmentName segment) {
    String address = archive.addressOf(segment);
    return reader.batchesOf(segment).stream()
        .map(batch -> batch.getChanges().asReadOnlyByteBuffer())
        .map(changes -> Frames.message(changes, ChangeList.parser(), address))
        .flatMap(changes -> changes.getChangesList().stream())
        .filter(Change::hasRecord)
        .map(Change::getRecord);
  }

  private BackupException outOfRange(String moment, long baseMax) {
    if (!catalog.problems().isEmpty()) {
      return Kind.DAMAGED.of(
          "cannot restore %s: %s", moment, archive.addressOf(catalog.problems().getFirst()));
    }
    if (catalog.chains().isEmpty()) {
      return Kind.OUT_OF_RANGE.of("%s has no complete base yet", archive);
    }
    List<Catalog.Restorable> ranges = catalog.restorable();
    String shown =
        Stream.of(ranges.getFirst(), ranges.getLast())
            .distinct()
            .map(MomentFinder::text)
            .collect(Collectors.joining(ranges.size() > 2 ? ", …, " : " and "));
    return Kind.OUT_OF_RANGE.of(
        "%s does not have %s%s; it has %s; see 'ordinal backup list'",
        archive,
        moment,
        baseMax == Long.MAX_VALUE ? "" : " from a base through %,d".formatted(baseMax),
        shown);
  }

  private static String text(Catalog.Restorable range) {
    return "order IDs %,d to %,d (from %s)"
        .formatted(
            range.firstOrder(),
            range.lastOrder(),
            MomentArgument.text(Instant.ofEpochMilli(range.firstMillis())));
  }
}
