package dev.ordinal.client;

import com.google.protobuf.ByteString;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.placer.Task;
import dev.ordinal.client.internal.wire.EncodedTransaction;
import dev.ordinal.client.internal.wire.RowDetails;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gives the packages below {@code internal} what the types of this package keep from programs:
 * their encoded forms, and constructors that neither check nor copy.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag.
public final class Internals {
  private Internals() {}

  public static Key key(ByteString bytes) {
    return Key.of(bytes);
  }

  /** Takes {@code bytes} over. */
  public static Key wrap(byte[] bytes) {
    return Key.wrap(bytes);
  }

  /** The caller must not change the array. */
  public static byte[] array(Key key) {
    return key.array();
  }

  public static ByteString bytes(Key key) {
    return key.bytes();
  }

  public static ByteString bytes(Value value) {
    return value.bytes();
  }

  public static Value value(ByteString bytes) {
    return Value.of(bytes);
  }

  /** Takes the arrays over. The names are ascending. */
  public static Amounts amounts(String[] names, long[] amounts) {
    return new Amounts(names, amounts);
  }

  public static boolean isWithin(Amounts amounts, ToLongFunction<String> limit) {
    return amounts.isWithin(limit);
  }

  public static Row row(
      Key key, @Nullable Content content, OrderId modifiedAt, RowDetails details) {
    return new Row(key, content, modifiedAt, details);
  }

  public static RowDetails details(Row row) {
    return row.details();
  }

  public static EncodedTransaction encoded(Transaction transaction) {
    return transaction.encoded();
  }

  public static EncodedTransaction encoded(ConditionalTransaction transaction) {
    return transaction.encoded();
  }

  public static Evaluation evaluation(Outcome outcome, List<Boolean> path, boolean changed) {
    return new Evaluation(outcome, path, changed);
  }

  public static OrdinalException outOfRange(
      String message, @Nullable RetainedRange retained, @Nullable HistoryId newHistory) {
    return new OrdinalException(message, retained, newHistory);
  }

  public static Task task(PlacementRequest request) {
    return request.task();
  }

  public static ClientSettings settings(ClientBuilder builder) {
    return builder.settings();
  }
}
