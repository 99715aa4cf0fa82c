package dev.ordinal.client;

import dev.ordinal.client.internal.wire.PoolText;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.client.internal.wire.RowDetails;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One version of a key, as the store has it. Immutable.
 *
 * <p>A row is a {@link #value}, a {@link #counter} or a {@link #pool}. A value can hold {@link
 * #allocations} from pools, and can end with a {@link #lease} or a time to live.
 */
public final class Row {
  private final Key key;

  /** Null if the store was asked to leave it out. */
  private final @Nullable Content content;

  private final OrderId modifiedAt;
  private final RowDetails details;

  /** Parsed on first use, because a mirror replaces most rows unread. */
  private @Nullable Pool pool;

  Row(Key key, @Nullable Content content, OrderId modifiedAt, RowDetails details) {
    this.key = key;
    this.content = content;
    this.modifiedAt = modifiedAt;
    this.details = details;
  }

  /** A permanent row that was written once and holds no allocations, for example for a test. */
  public static Row of(Key key, Content content, OrderId modifiedAt) {
    return new Row(key, content, modifiedAt, RowDetails.PLAIN);
  }

  /** A copy under another key. */
  public Row withKey(Key other) {
    return new Row(other, content, modifiedAt, details);
  }

  /** Its key. */
  public Key key() {
    return key;
  }

  /**
   * Whether {@link #content} is known. It is not for the values and counters that {@link
   * OrdinalClient#mirrorKeys} and {@link OrdinalClient#subscribeKeys} deliver.
   */
  public boolean hasContent() {
    return content != null;
  }

  /**
   * What is stored under the key. For a pool, that is a value with its numbers as text, such as
   * {@code cpu=500/4000 allocations=1}; {@link #pool} reads them.
   *
   * @throws IllegalStateException unless it {@link #hasContent}
   */
  public Content content() {
    if (content == null) {
      throw new IllegalStateException(
          "%s has no content, because only keys were asked for; read it from a snapshot"
              .formatted(key));
    }
    return content;
  }

  /**
   * The bytes of the row.
   *
   * @throws IllegalStateException if it is a counter, or has no content
   */
  public Value value() {
    return switch (content()) {
      case Value value -> value;
      case Counter _ -> throw new IllegalStateException(key + " is a counter, not a value");
    };
  }

  /**
   * The counter of the row.
   *
   * @throws IllegalStateException if it is not a counter, or has no content
   */
  public Counter counter() {
    return switch (content()) {
      case Counter counter -> counter;
      case Value _ -> throw new IllegalStateException(key + " is a value, not a counter");
    };
  }

  /** Whether it is a resource pool, or an exclusive name that some row holds. */
  public boolean isPool() {
    return details.isPool();
  }

  /**
   * The resource pool of the row.
   *
   * @throws IllegalStateException if it is not a pool
   */
  public Pool pool() {
    if (!isPool()) {
      throw new IllegalStateException(key + " is not a pool");
    }
    Pool known = pool;
    if (known == null) {
      known = PoolText.parse(value());
      pool = known;
    }
    return known;
  }

  /** What the row holds of pools, in the order of its demands. */
  public List<Allocation> allocations() {
    return details.allocations().stream().map(RowCodec::allocation).toList();
  }

  /** For each of its {@link #allocations}, its {@link Allocation#demand}. */
  public List<Demand> demands() {
    return allocations().stream().map(Allocation::demand).toList();
  }

  /** The transaction that wrote this version. */
  public OrderId modifiedAt() {
    return modifiedAt;
  }

  /** The transaction that created the key; it did not exist before. */
  public OrderId createdAt() {
    return details.writes() == 1 ? modifiedAt : OrderId.of(details.createdAt());
  }

  /** The number of writes to the key, including the one that created it. */
  public long writes() {
    return details.writes();
  }

  /** The {@link Lease#id} of the lease that it ends with, if it has one. */
  public OptionalLong lease() {
    return details.expiry() > 0 ? OptionalLong.of(details.expiry()) : OptionalLong.empty();
  }

  /** Whether it was written with a {@linkplain Tenure#limited time to live}. */
  public boolean hasTimeToLive() {
    return details.expiry() < 0;
  }

  /**
   * When its time to live ends, if it has one. This is a replica's estimate, which varies by about
   * a second between reads, and does not count for {@link #equals}. An outage of the store
   * postpones the real end.
   */
  public Optional<Instant> deadline() {
    return RowCodec.time(details.deadlineMillis());
  }

  RowDetails details() {
    return details;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Row row
        && key.equals(row.key)
        && modifiedAt.equals(row.modifiedAt)
        && Objects.equals(content, row.content)
        && details.endingAt(0).equals(row.details.endingAt(0));
  }

  @Override
  public int hashCode() {
    return Objects.hash(key, modifiedAt);
  }

  @Override
  public String toString() {
    List<Allocation> held = allocations();
    return "Row[key=%s, content=%s, modifiedAt=%s%s]"
        .formatted(
            key,
            content == null ? "(left out)" : content,
            modifiedAt,
            held.isEmpty() ? "" : ", allocations=" + held);
  }
}
