package dev.ordinal.client;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A resource pool at one order ID. Its use is the sum of its allocations, and never exceeds its
 * capacity. {@link Row#pool} returns it.
 */
public final class Pool {
  private static final int SHAPES_MAX = 8;

  /** The names of the pools that were parsed lately. A program has few kinds of pools. */
  private static volatile List<Shape> shapes = List.of();

  private final ByteString text;
  private final String[] names;

  /** The use and the capacity of each dimension, and then the number of allocations. */
  private final long[] numbers;

  /** The dimensions of some pools, and what stands before each number in their text. */
  private static final class Shape {
    private final String[] names;
    private final byte[][] labels;

    Shape(ByteString text) {
      this.names =
          Stream.of(text.toStringUtf8().split(" ", -1))
              .map(term -> term.split("=", 2))
              .filter(term -> term.length == 2 && term[1].contains("/"))
              .map(term -> term[0])
              .toArray(String[]::new);
      this.labels = new byte[2 * names.length + 1][];
      for (int i = 0; i <= names.length; i++) {
        String name = i < names.length ? names[i] : "allocations";
        labels[2 * i] = Utf8.array((i == 0 ? "" : " ") + name + "=");
      }
      for (int i = 0; i < names.length; i++) {
        labels[2 * i + 1] = new byte[] {'/'};
      }
    }

    /** Returns null if the pool has other dimensions. */
    long @Nullable [] numbers(byte[] text) {
      long[] numbers = new long[labels.length];
      int at = 0;
      for (int i = 0; i < labels.length; i++) {
        for (byte wanted : labels[i]) {
          if (at == text.length || text[at++] != wanted) {
            return null;
          }
        }
        long number = 0;
        for (; at < text.length && text[at] >= '0'; at++) {
          number = 10 * number + text[at] - '0';
        }
        numbers[i] = number;
      }
      // A dimension may have the name of the count.
      return at < text.length && text[at] == '/' ? null : numbers;
    }
  }

  /** {@code text} is as in {@code Effect.is_pool} of record.proto. */
  Pool(ByteString text) {
    this.text = text;
    byte[] bytes = text.toByteArray();
    List<Shape> known = shapes;
    Shape shape;
    long[] parsed;
    int tried = 0;
    do {
      shape = tried < known.size() ? known.get(tried) : remember(new Shape(text), known);
      parsed = shape.numbers(bytes);
    } while (parsed == null && tried++ < known.size());
    this.names = shape.names;
    this.numbers = Objects.requireNonNull(parsed, "the text of a pool");
  }

  private static Shape remember(Shape shape, List<Shape> known) {
    shapes = Stream.concat(Stream.of(shape), known.stream()).limit(SHAPES_MAX).toList();
    return shape;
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
