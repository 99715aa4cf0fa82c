package dev.ordinal.backup.restore;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.terminal.MomentArgument;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the order ID that a moment means in a backup, and the transactions around it. */
public final class MomentFinder {
  private final Archive archive;
  private final BackupCatalog catalog;
  private final ChainReader reader;

  public MomentFinder(Archive archive, BackupCatalog catalog) {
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
          case MomentArgument.AtOrder(long given) -> given;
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
          "%s; order ID %d can still be restored",
          archive.addressOf(missing.get()), chain.lastOrder());
    }
    if (order > chain.lastOrder()) {
      throw outOfRange("order ID %,d".formatted(order), baseMax);
    }
    return moment instanceof MomentArgument.AtOrder
        ? withoutDamagedTail(chain, order)
        : new RestorePoint(chain, order);
  }

  /**
   * A segment after the order ID adds only the leases and settings that changed before the next
   * one. If it is lost, all rows can still be restored.
   */
  private RestorePoint withoutDamagedTail(Chain chain, long order) {
    List<SegmentName> usable = new ArrayList<>();
    for (SegmentName segment : chain.segmentsFor(order)) {
      if (segment.afterOrder() == order || order == chain.base().order()) {
        Optional<String> damage = damageOf(segment);
        if (damage.isPresent()) {
          return new RestorePoint(new Chain(chain.base(), usable, order, damage), order);
        }
      }
      usable.add(segment);
    }
    return new RestorePoint(chain, order);
  }

  private Optional<String> damageOf(SegmentName segment) {
    try {
      var _ = reader.batchesOf(segment);
      return Optional.empty();
    } catch (BackupException e) {
      e.throwUnlessDamage();
      return Optional.of(segment + " is damaged");
    }
  }

  /** The order ID that was current at {@code time}. It is never a guess. */
  private long orderAt(Instant time) {
    long millis = time.toEpochMilli();
    Stream<Long> bases =
        catalog.chains().reversed().stream()
            .map(Chain::base)
            .filter(base -> base.timeMillis() <= millis)
            .map(BaseName::order)
            // A base can have commits of the instant after its time.
            .filter(order -> !isAfter(order, millis))
            .limit(1);
    long order =
        Stream.concat(transactionsThrough(millis), bases)
            .filter(each -> catalog.chainAt(each).isPresent())
            .max(Comparator.naturalOrder())
            .orElseThrow(() -> outOfRange(MomentArgument.text(time), Long.MAX_VALUE));
    Chain chain = catalog.chainAt(order).orElseThrow();
    boolean isAtEnd = order >= chain.lastOrder();
    // With a gap, the caller names the missing piece.
    if (isAfter(order + 1, millis)
        || (isAtEnd && (millis <= catalog.endOf(chain) || chain.gap().isPresent()))) {
      return order;
    }
    throw Kind.OUT_OF_RANGE.of(
        "%s does not have %s; the last moment known to be before it is order ID %d%s; give that"
            + " order ID if it will do",
        archive,
        MomentArgument.text(time),
        order,
        isAtEnd
            ? ", current at " + MomentArgument.text(Instant.ofEpochMilli(catalog.endOf(chain)))
            : "");
  }

  /** Order IDs at or before a time, among them the last one. Times fall if a clock is set back. */
  private Stream<Long> transactionsThrough(long millis) {
    List<SegmentName> timed =
        catalog.segments().current().stream().filter(each -> each.latestMillis() > 0).toList();
    int later = (int) timed.reversed().stream().takeWhile(s -> s.latestMillis() > millis).count();
    int first = timed.size() - later;
    Stream<Long> within =
        IntStream.range(first, timed.size())
            .filter(
                i -> i == first || timed.get(i).latestMillis() < timed.get(i - 1).latestMillis())
            .mapToObj(timed::get)
            .flatMap(reader::recordsOf)
            .filter(record -> record.getTimeMillis() > 0 && record.getTimeMillis() <= millis)
            .map(Record::getOrder);
    return first == 0 ? within : Stream.concat(Stream.of(timed.get(first - 1).lastOrder()), within);
  }

  private boolean isAfter(long order, long millis) {
    return record(order).filter(record -> record.getTimeMillis() > millis).isPresent();
  }

  /** The transaction with this order ID, if an intact segment has it. */
  public Optional<Record> record(long order) {
    return catalog.segments().current().stream()
        .filter(segment -> segment.afterOrder() < order && order <= segment.lastOrder())
        .filter(segment -> damageOf(segment).isEmpty())
        .findFirst()
        .flatMap(segment ->
            reader.recordsOf(segment).filter(each -> each.getOrder() == order).findFirst());
  }

  private BackupException outOfRange(String moment, long baseMax) {
    if (!catalog.losses().isEmpty()) {
      return Kind.DAMAGED.of(
          "cannot restore %s: %s", moment, archive.addressOf(catalog.losses().getFirst()));
    }
    if (catalog.chains().isEmpty()) {
      return Kind.OUT_OF_RANGE.of("%s has no complete base yet", archive);
    }
    List<BackupCatalog.Restorable> ranges = catalog.restorable();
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

  private static String text(BackupCatalog.Restorable range) {
    return "order IDs %,d to %,d (from %s)"
        .formatted(
            range.firstOrder(),
            range.lastOrder(),
            MomentArgument.text(Instant.ofEpochMilli(range.firstMillis())));
  }
}
