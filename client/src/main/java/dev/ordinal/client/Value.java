package dev.ordinal.client;

import com.google.protobuf.ByteString;
import dev.ordinal.common.Printable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Immutable bytes under a key: 0 to {@value #BYTES_MAX} of them. A value from the store also
 * carries its {@link #allocations}, or the {@link #pool} that it describes. Those do not count for
 * {@link #equals}, and a put ignores them.
 */
public final class Value implements Content {
  /** The largest value, in bytes: 1.5 MiB. A store below feature level 0.3 takes 1 MiB. */
  public static final int BYTES_MAX = 3 << 19;

  private static final int SHOWN_MAX = 64;

  private static final Value OMITTED = new Value(null, null);

  /** Null if the store was asked to leave them out. */
  private final @Nullable ByteString bytes;

  private final @Nullable Attachment attachment;

  private Value(@Nullable ByteString bytes, @Nullable Attachment attachment) {
    this.bytes = bytes;
    this.attachment = attachment;
  }

  private static Value checked(ByteString bytes) {
    if (bytes.size() > BYTES_MAX) {
      throw new IllegalArgumentException(
          "a value has at most %d bytes, this one %d".formatted(BYTES_MAX, bytes.size()));
    }
    return new Value(bytes, null);
  }

  /** The value of {@code text} in UTF-8. */
  public static Value of(String text) {
    return checked(Utf8.of(text));
  }

  /** The value of a copy of {@code bytes}. */
  public static Value of(byte[] bytes) {
    return checked(ByteString.copyFrom(bytes));
  }

  /** For replies. It has no limit, because a later store may take larger values. */
  static Value of(ByteString bytes) {
    return new Value(bytes, null);
  }

  /** For replies. {@code bytes} are null if they were left out. */
  static Value of(
      @Nullable ByteString bytes,
      boolean isPool,
      List<dev.ordinal.proto.store.v1.Allocation> allocations) {
    if (!allocations.isEmpty()) {
      return new Value(bytes, new Attachment.Allocations(allocations));
    }
    return bytes == null
        ? OMITTED
        : new Value(bytes, isPool ? new Attachment.LazyPool(bytes) : null);
  }

  Value carrying(PutVariant variant) {
    return new Value(bytes(), variant);
  }

  @Nullable PutVariant variant() {
    return attachment instanceof PutVariant variant ? variant : null;
  }

  /** The pool, if its row is one. The bytes are then the pool's text. */
  public Optional<Pool> pool() {
    return attachment instanceof Attachment.LazyPool pool
        ? Optional.of(pool.get())
        : Optional.empty();
  }

  /** What its row holds of pools, in the order of the row's demands. */
  public List<Allocation> allocations() {
    return attachment instanceof Attachment.Allocations held ? held.decode() : List.of();
  }

  /** See {@link Row#demands}. */
  public List<AllocationRequest> demands() {
    return attachment instanceof Attachment.Allocations held ? held.demands() : List.of();
  }

  ByteString bytes() {
    if (bytes == null) {
      throw new IllegalStateException(
          "this value was left out, because only keys were asked for; read it from a snapshot");
    }
    return bytes;
  }

  public int size() {
    return bytes().size();
  }

  /** A copy of the bytes. */
  public byte[] toBytes() {
    return bytes().toByteArray();
  }

  /** The bytes read as UTF-8. */
  public String text() {
    return bytes().toStringUtf8();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Value value
        && Objects.equals(bytes, value.bytes)
        && Objects.equals(variant(), value.variant());
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(bytes);
  }

  /** The value for display; a long one is truncated. */
  @Override
  public String toString() {
    return bytes == null ? "(left out)" : shown(bytes);
  }

  private static String shown(ByteString bytes) {
    return bytes.size() <= SHOWN_MAX
        ? Printable.of(bytes.toByteArray())
        : Printable.beginning(bytes.asReadOnlyByteBuffer(), SHOWN_MAX)
            + "… ("
            + bytes.size()
            + " bytes)";
  }
}
