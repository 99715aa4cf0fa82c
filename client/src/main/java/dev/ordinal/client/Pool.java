package dev.ordinal.client;

/**
 * A resource pool at one order ID. Its use is the sum of its allocations, and never exceeds its
 * capacity. {@link Row#pool} returns it.
 */
public final class Pool {
  private final String text;
  private final String[] names;
  private final long[] capacity;
  private final long[] used;
  private final long allocations;
  private final Amounts free;

  /** {@code text} is as in {@code Effect.is_pool} of record.proto. */
  Pool(String text) {
    this.text = text;
    int dimensions = -1;
    for (int at = text.indexOf('='); at >= 0; at = text.indexOf('=', at + 1)) {
      dimensions++;
    }
    names = new String[dimensions];
    capacity = new long[dimensions];
    used = new long[dimensions];
    long[] rest = new long[dimensions];
    int from = 0;
    for (int i = 0; i < dimensions; i++) {
      int equals = text.indexOf('=', from);
      int slash = text.indexOf('/', equals);
      int space = text.indexOf(' ', slash);
      names[i] = text.substring(from, equals);
      used[i] = Long.parseLong(text, equals + 1, slash, 10);
      capacity[i] = Long.parseLong(text, slash + 1, space, 10);
      rest[i] = capacity[i] - used[i];
      from = space + 1;
    }
    int space = text.indexOf(' ', from);
    allocations =
        Long.parseLong(text, text.indexOf('=', from) + 1, space < 0 ? text.length() : space, 10);
    free = new Amounts(names, rest);
  }

  public Amounts capacity() {
    return new Amounts(names, capacity);
  }

  public Amounts used() {
    return new Amounts(names, used);
  }

  /** The capacity less the use. */
  public Amounts free() {
    return free;
  }

  /** The number of its allocations. */
  public long allocations() {
    return allocations;
  }

  /** Whether it refuses new allocations. */
  public boolean isClosed() {
    return text.endsWith(" closed");
  }

  /** Whether it is open, and has {@code amounts} free. */
  public boolean fits(Amounts amounts) {
    return free.covers(amounts) && !isClosed();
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
    return text;
  }
}
