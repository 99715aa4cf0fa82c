package dev.ordinal.client.internal.read;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.proto.store.v1.Turn;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The hot keys of this client: keys on which its read-modify-write transactions conflicted. A read
 * of such a key asks the leader for a <em>turn</em>, a short advisory lock that queues the
 * competing readers. Thread-safe.
 */
public final class ContendedKeys {
  private static final int KEYS_MAX = 64;

  /** A read that asks for a turn may name at most this many keys. */
  public static final int READ_MAX = 16;

  private static final long TURN_MILLIS_MIN = 20;
  private static final long TURN_MILLIS_MAX = 1_000;

  private final Map<ByteString, Turn> turns = new LinkedHashMap<>();

  /** Avoids the lock: it is read on every attempt, and usually true. */
  private volatile boolean empty = true;

  /**
   * Records a write conflict on {@code key}.
   *
   * @param took the time from the read to the refusal
   */
  public synchronized void add(Key key, Duration took) {
    turns.remove(Internals.bytes(key));
    turns.put(Internals.bytes(key), turnFor(Internals.bytes(key), took));
    if (turns.size() > KEYS_MAX) {
      turns.remove(turns.keySet().iterator().next());
    }
    empty = false;
  }

  /** A turn that is long enough for an attempt that {@code took} this long the last time. */
  static Turn turnFor(ByteString key, Duration took) {
    long millis = Math.max(TURN_MILLIS_MIN, Math.min(2 * took.toMillis(), TURN_MILLIS_MAX));
    return Turn.newBuilder().setKey(key).setMillis((int) millis).build();
  }

  /** The turn to request with a read of {@code keys}; null if none of them is hot. */
  @Nullable Turn turn(Collection<ByteString> keys) {
    return empty || keys.size() > READ_MAX ? null : find(keys);
  }

  private synchronized @Nullable Turn find(Collection<ByteString> keys) {
    for (ByteString key : keys) {
      Turn turn = turns.get(key);
      if (turn != null) {
        return turn;
      }
    }
    return null;
  }

  /** Forgets keys that were read but not written: a turn for them would only delay others. */
  public void leftUnchanged(Supplier<? extends Collection<Key>> keys) {
    if (!empty) {
      forget(keys.get());
    }
  }

  private synchronized void forget(Collection<Key> keys) {
    keys.forEach(key -> turns.remove(Internals.bytes(key)));
    empty = turns.isEmpty();
  }
}
