package dev.ordinal.backup.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A base and the segments that continue it. It can restore each order ID from the base's through
 * {@code lastOrder}.
 *
 * @param gap what is missing after {@code lastOrder}; empty if nothing later was saved, or if the
 *     backup went on with a new base
 */
public record Chain(
    BaseName base, List<SegmentName> segments, long lastOrder, Optional<String> gap) {

  static Chain of(BaseName base, List<BaseName> bases, Segments all, long lastSegment) {
    List<SegmentName> segments = new ArrayList<>();
    long order = base.order();
    long number = base.firstSegment() - 1;
    for (SegmentName next : all.current()) {
      if (base.replaces(next)) {
        continue;
      }
      if (next.first() > number + 1) {
        return new Chain(base, segments, order, all.loss(number + 1, next.first() - 1, order));
      }
      if (next.afterOrder() > order) {
        return new Chain(base, segments, order, missingBase(bases, order, next));
      }
      if (next.lastOrder() >= base.order()) {
        segments.add(next);
      }
      order = Math.max(order, next.lastOrder());
      number = Math.max(number, next.last());
    }
    return new Chain(
        base,
        segments,
        order,
        number < lastSegment ? all.loss(number + 1, lastSegment, order) : Optional.empty());
  }

  /** A follower that has lost its place goes on from a new base, and that is no damage. */
  private static Optional<String> missingBase(List<BaseName> bases, long order, SegmentName next) {
    return bases.stream().anyMatch(later -> later.order() == next.afterOrder())
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "%s%019d-* is missing: nothing leads from order ID %,d to %s",
                BaseName.FOLDER,
                next.afterOrder(),
                order,
                next));
  }

  /** The segments that restore {@code order}, with what changed before the next order ID. */
  public List<SegmentName> segmentsFor(long order) {
    return segments.stream().filter(segment -> segment.afterOrder() <= order).toList();
  }
}
