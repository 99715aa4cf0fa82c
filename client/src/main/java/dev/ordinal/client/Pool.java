package dev.ordinal.client;

import com.google.protobuf.ByteString;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A resource pool at one order ID. Its use is the sum of its allocations, and never exceeds its
 * capacity. {@link Row#pool} returns it.
 */
public final class Pool {
  /** The names of the pool that was parsed last. Most pools of a program have the same ones. */
  private static volatile String[] lastNames = {};

  private final ByteString text;
  private final String[] names;

  /** The use and the capacity of each dimension, and then the number of allocations. */
  private final long[] numbers;

  /** {@code text} is as in {@code Effect.is_pool} of record.proto. */
  Pool(ByteString text) {
    this.text = text;
    byte[] bytes = text.toByteArray();
    String[] found = lastNames;
    long[] parsed = numbers(bytes, found);
    if (parsed == null) {
      found = rememberNames(text);
      parsed = Objects.requireNonNull(numbers(bytes, found), "the text of a pool");
    }
    this.names = found;
    this.numbers = parsed;
  }

  private static String[] rememberNames(ByteString text) {
    String[] names =
        Stream.of(text.toStringUtf8().split(" ", -1))
            .filter(term -> term.contains("/"))
            .map(term -> term.substring(0, term.indexOf('=')))
            .toArray(String[]::new);
    lastNames = names;
    return names;
  }

  /** Returns null if the pool has other dimensions than {@code names}. */
  private static long @Nullable [] numbers(byte[] text, String[] names) {
    long[] numbers = new long[2 * names.length + 1];
    int at = 0;
    for (int i = 0; i < numbers.length; i++) {
      boolean isCount = i == numbers.length - 1;
      if (i % 2 == 0) {
        String name = isCount ? "allocations" : names[i / 2];
        if (!hasName(text, at, name)) {
          return null;
        }
        at += name.length() + 1;
      }
      long number = 0;
      for (; at < text.length && text[at] >= '0'; at++) {
        number = 10 * number + text[at] - '0';
      }
      numbers[i] = number;
      boolean isUse = at < text.length && text[at++] == '/';
      if (isUse != (i % 2 == 0 && !isCount)) {
        return null;
      }
    }
    return numbers;
  }

  private static boolean hasName(byte[] text, int at, String name) {
    boolean matches = at + name.length() < text.length && text[at + name.length()] == '=';
    for (int i = 0; matches && i < name.length(); i++) {
      matches = text[at + i] == name.charAt(i);
    }
    return matches;
  }

  public Amounts capacity() {
    return sum(0, 1);
  }

  public Amounts used() {
    return sum(1, 0);
  }

  /** The capacity less the use. */
  public Amounts free() {
    return sum(-1, 1);
  }

  private Amounts sum(int timesUse, int timesCapacity) {
    long[] amounts = new long[names.length];
    for (int i = 0; i < amounts.length; i++) {
      amounts[i] = timesUse * numbers[2 * i] + timesCapacity * numbers[2 * i + 1];
    }
    return new Amounts(names, amounts);
  }

  /** The number of its allocations. */
  public long allocations() {
    return numbers[numbers.length - 1];
  }

  /** Whether it refuses new allocations. */
  public boolean isClosed() {
    return text.byteAt(text.size() - 1) > '9'; // An open pool ends with a digit.
  }

  /** Whether it is open, and has {@code amounts} free. */
  public boolean fits(Amounts amounts) {
    return free().covers(amounts) && !isClosed();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Pool pool && text.equals(pool.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** The value of its row, such as {@code cpu=500/4000 memory=0/8192 allocations=1}. */
  @Override
  public String toString() {
    return text.toStringUtf8();
  }
}
