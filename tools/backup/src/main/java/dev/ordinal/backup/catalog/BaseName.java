package dev.ordinal.backup.catalog;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folder of a base, which is the whole state at one order ID.
 *
 * @param timeMillis it has every commit that was acknowledged before this time
 * @param firstSegment the number of the first segment that may have later changes
 * @param nonce keeps apart two bases that are otherwise alike
 */
public record BaseName(long order, long timeMillis, long firstSegment, int nonce)
    implements Comparable<BaseName> {
  public static final String FOLDER = "bases/";

  private static final Pattern PIECE =
      Pattern.compile(
          FOLDER + "(\\d{19})-(\\d{13})-(\\d{10})-([0-9a-f]{8})/(\\d{8}|manifest|incomplete)");

  private static final Comparator<BaseName> OLDEST_FIRST =
      Comparator.comparingLong(BaseName::order)
          .thenComparingLong(BaseName::timeMillis)
          .thenComparingLong(BaseName::firstSegment)
          .thenComparingInt(BaseName::nonce);

  /** The base that the object {@code name} belongs to. */
  public static Optional<BaseName> ofPiece(String name) {
    Matcher parts = PIECE.matcher(name);
    return parts.matches() && isOrder(parts.group(1))
        ? Optional.of(
            new BaseName(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Integer.parseUnsignedInt(parts.group(4), 16)))
        : Optional.empty();
  }

  /** Whether 19 digits are within the range of order IDs. */
  static boolean isOrder(String digits) {
    return Long.parseUnsignedLong(digits) >= 0;
  }

  public String piece(long index) {
    return String.format(Locale.ROOT, "%s/%08d", this, index);
  }

  /** Written last: the base was completed if this exists. */
  public String manifest() {
    return this + "/manifest";
  }

  /** Exists while the base is written or deleted. It tells that from a lost manifest. */
  public String marker() {
    return this + "/incomplete";
  }

  /**
   * Whether this has all that {@code segment} has. The number alone does not tell: two writers give
   * the same changes different numbers.
   */
  public boolean replaces(SegmentName segment) {
    return segment.last() < firstSegment && segment.lastOrder() <= order;
  }

  @Override
  public int compareTo(BaseName other) {
    return OLDEST_FIRST.compare(this, other);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%s%019d-%013d-%010d-%08x", FOLDER, order, timeMillis, firstSegment, nonce);
  }
}
