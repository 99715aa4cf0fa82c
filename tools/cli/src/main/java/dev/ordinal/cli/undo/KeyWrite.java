package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operations that apply one difference. They always share a transaction.
 *
 * @param closedPools the closed pools that it allocates from, and opens only meanwhile
 */
record KeyWrite(KeyDifference difference, Map<Key, KeyContent> closedPools) {
  /** Covers the tags, lengths and numbers of one key's guards and operations. */
  private static final int OVERHEAD_BYTES = 128;

  KeyWrite(KeyDifference difference) {
    this(difference, Map.of());
  }

  List<Operation> operations() {
    List<Operation> all = new ArrayList<>();
    closedPools.keySet().forEach(pool -> all.add(Operation.openPool(pool)));
    if (deletesFirst()) {
      all.add(Operation.delete(difference.key()));
    }
    switch (content(difference.after())) {
      case null -> {}
      case Counter counter -> all.add(Operation.createCounter(difference.key(), counter));
      case Value value ->
          all.addAll(value.pool().map(this::setPool).orElseGet(() -> List.of(put(value))));
    }
    closedPools.keySet().forEach(pool -> all.add(Operation.closePool(pool)));
    return all;
  }

  /** Only a value can replace a value, and only a pool can change a pool. */
  private boolean deletesFirst() {
    return difference.before() != null
        && !(content(difference.before()) instanceof Value before
            && content(difference.after()) instanceof Value after
            && before.pool().isPresent() == after.pool().isPresent());
  }

  private List<Operation> setPool(Pool pool) {
    Key key = difference.key();
    Pool old = KeyContent.pool(difference.before());
    Operation sizing =
        old == null
            ? Operation.createPool(key, pool.capacity())
            : Operation.resizePool(key, pool.capacity());
    boolean wasClosed = old != null && old.isClosed();
    return wasClosed == pool.isClosed()
        ? List.of(sizing)
        : List.of(sizing, wasClosed ? Operation.openPool(key) : Operation.closePool(key));
  }

  private Operation put(Value value) {
    if (!difference.changesAllocations()) {
      return Operation.put(difference.key(), value);
    }
    Demand[] demands =
        value.allocations().stream()
            .map(each -> Demand.of(each.amounts(), each.pool()))
            .toArray(Demand[]::new);
    return Operation.allocate(difference.key(), value, demands);
  }

  /** The pools that it may change. */
  Set<Key> pools() {
    Set<Key> pools = new HashSet<>();
    KeyContent.allocations(difference.before()).forEach(each -> pools.add(each.pool()));
    KeyContent.allocations(difference.after()).forEach(each -> pools.add(each.pool()));
    if (difference.isOfPool()) {
      pools.add(difference.key());
    }
    return pools;
  }

  /** An upper bound for the size of its guard and operations. */
  long bytes() {
    long bytes =
        (long) OVERHEAD_BYTES
            + size(content(difference.before()))
            + size(content(difference.after()));
    for (Operation operation : operations()) {
      bytes += 2L * operation.key().toBytes().length;
    }
    for (Allocation each : KeyContent.allocations(difference.after())) {
      bytes += OVERHEAD_BYTES + each.pool().toBytes().length + each.amounts().toString().length();
    }
    return bytes;
  }

  static int size(@Nullable Content content) {
    return content instanceof Value value ? value.size() : 0;
  }

  private static @Nullable Content content(@Nullable KeyContent side) {
    return side == null ? null : side.content();
  }
}
