package dev.ordinal.backup.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of the journal. Segments are numbered from 1 without gaps, because some changes take no
 * order ID. A merged segment has the numbers of all that it replaces.
 *
 * @param first its first number
 * @param last its last number
 * @param afterOrder it has the changes after this order ID
 * @param lastOrder the order ID of its last transaction; {@code afterOrder} if it has none
 * @param latestMillis the latest time of its transactions; 0 if none has a time
 */
public record SegmentName(
    long first, long last, long afterOrder, long lastOrder, long latestMillis) {
  public static final String FOLDER = "journal/";

  private static final Pattern NAME =
      Pattern.compile(FOLDER + "(\\d{10})-(\\d{10})-(\\d{19})-(\\d{19})-(\\d{13})");

  public static Optional<SegmentName> of(String name) {
    Matcher parts = NAME.matcher(name);
    return parts.matches() && BaseName.isOrder(parts.group(3)) && BaseName.isOrder(parts.group(4))
        ? Optional.of(
            new SegmentName(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                Long.parseLong(parts.group(5))))
        : Optional.empty();
  }

  /** The segment that replaces these consecutive ones. */
  public static SegmentName merging(List<SegmentName> segments) {
    return new SegmentName(
        segments.getFirst().first,
        segments.getLast().last,
        segments.getFirst().afterOrder,
        segments.getLast().lastOrder,
        segments.stream().mapToLong(SegmentName::latestMillis).max().orElseThrow());
  }

  /** Whether this is {@code other}, or was merged from it. */
  public boolean contains(SegmentName other) {
    return first <= other.first
        && other.last <= last
        && afterOrder <= other.afterOrder
        && other.lastOrder <= lastOrder;
  }

  /** Whether this begins exactly where {@code other} ends. */
  public boolean follows(SegmentName other) {
    return first == other.last + 1 && afterOrder == other.lastOrder;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s%010d-%010d-%019d-%019d-%013d",
        FOLDER,
        first,
        last,
        afterOrder,
        lastOrder,
        latestMillis);
  }
}
