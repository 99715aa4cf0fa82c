package dev.ordinal.bench.load;

import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** Random keys of a fixed set, and random values. */
public final class RandomRows {
  public static final int KEYS_MAX = 1_000_000_000;

  /** What every key begins with. */
  public static final Key PREFIX = Key.of("bench/");

  static final int KEY_BYTES = 24;

  private static final int LARGE_KEYS = 10_000;
  private static final int LARGE_VALUE_BYTES = 4 << 10;

  private static final int STEADY_KEYS = 2_000;
  private static final int STEADY_VALUE_BYTES = 2 << 10;

  private final int first;
  private final int keys;
  private final int valueBytes;
  private final SplittableRandom random;

  /** {@code valueBytes} a value; the same {@code seed} gives the same keys and values. */
  public RandomRows(int keys, int valueBytes, long seed) {
    this(0, keys, valueBytes, new SplittableRandom(seed));
  }

  private RandomRows(int first, int keys, int valueBytes, SplittableRandom random) {
    this.first = first;
    this.keys = keys;
    this.valueBytes = valueBytes;
    this.random = random;
  }

  /** The rows with values of 4 KiB. Their keys are in no other set. */
  public static RandomRows large(long seed) {
    return new RandomRows(KEYS_MAX, LARGE_KEYS, LARGE_VALUE_BYTES, new SplittableRandom(seed));
  }

  /** The rows with values of 2 KiB. Their keys are in no other set. */
  public static RandomRows steady(long seed) {
    return new RandomRows(
        KEYS_MAX + LARGE_KEYS, STEADY_KEYS, STEADY_VALUE_BYTES, new SplittableRandom(seed));
  }

  /** The number of the first key. */
  int first() {
    return first;
  }

  public int keys() {
    return keys;
  }

  public int valueBytes() {
    return valueBytes;
  }

  public Key key() {
    return key(first + number(keys));
  }

  /** A random number from 0 until {@code bound}. */
  synchronized int number(int bound) {
    return random.nextInt(bound);
  }

  public Value value() {
    return Value.of(bytes());
  }

  synchronized byte[] bytes() {
    byte[] value = new byte[valueBytes];
    random.nextBytes(value);
    return value;
  }

  /** {@code bench/} and 18 digits; by hand, since the cost of a formatter would be measured. */
  public static Key key(int number) {
    byte[] key = "bench/000000000000000000".getBytes(StandardCharsets.US_ASCII);
    int rest = number;
    for (int at = KEY_BYTES - 1; rest > 0; at--) {
      key[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return Key.of(key);
  }
}
