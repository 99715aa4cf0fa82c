package dev.ordinal.client.internal.watch;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Pool;
import dev.ordinal.client.internal.feed.StreamGapException;
import dev.ordinal.client.internal.wire.PoolShape;
import dev.ordinal.client.internal.wire.PoolState;
import dev.ordinal.proto.store.v1.PoolDefinition;
import dev.ordinal.proto.store.v1.PoolUpdate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies the {@code PoolUpdate}s of one stream. It has no threads and does no I/O. */
final class NumberedPools {
  /** Far above what fits into a replica's memory for pools. */
  private static final int NUMBER_MAX = 1 << 24;

  private static final int SHARED_SHAPES_MAX = 1_024;

  /** Machines are of few kinds. With shared shapes, an update touches little memory. */
  private final Map<PoolShape, PoolShape> sharedShapes = new HashMap<>();

  // All three by number, and null where it stands for no pool.
  private @Nullable Key[] keys = {};
  private @Nullable PoolShape[] shapes = {};
  private @Nullable Pool[] pools = {};

  /** The pools of the last view. An update after a commit of other keys leaves them as they are. */
  private NumberedPoolView.Revision published = NumberedPoolView.Revision.NONE;

  /** The positions in {@link #index} of the pools that have changed since. */
  private BitSet changed = new BitSet();

  private boolean hasChanged;
  private NumberedPoolView.Index index = NumberedPoolView.Index.EMPTY;

  /** Whether {@link #index} is out of date. */
  private boolean hasNewKeys;

  /** Returns the new view; null while the first state is incomplete. */
  @Nullable PoolView apply(HistoryId history, PoolUpdate update) throws StreamGapException {
    for (PoolDefinition definition : update.getDefinitionsList()) {
      define(definition);
    }
    for (int at = 0; at < update.getUsesCount(); ) {
      at = readUse(update, at);
    }
    hasChanged |= update.getDefinitionsCount() > 0 || update.getUsesCount() > 0;
    if (!update.hasOrder()) {
      return null;
    }
    if (hasNewKeys) {
      index = sorted();
      hasNewKeys = false;
    }
    if (hasChanged) {
      published = published.next(pools.clone(), changed);
      changed = new BitSet(index.keys.length);
      hasChanged = false;
    }
    return new NumberedPoolView(history, OrderId.of(update.getOrder()), index, published);
  }

  private void define(PoolDefinition definition) throws StreamGapException {
    int number = definition.getNumber();
    if (number < 0
        || number > NUMBER_MAX
        || definition.getDimensionsCount() != definition.getCapacitiesCount()
        || (definition.getReservedCount() != 0
            && definition.getReservedCount() != definition.getDimensionsCount())) {
      throw new StreamGapException("the definition of pool number " + number + " is malformed");
    }
    if (number >= keys.length) {
      int length = number + 1 + number / 8;
      keys = Arrays.copyOf(keys, length);
      shapes = Arrays.copyOf(shapes, length);
      pools = Arrays.copyOf(pools, length);
    }
    Key key = definition.hasKey() ? Internals.key(definition.getKey()) : null;
    if (!Objects.equals(key, keys[number])) {
      keys[number] = key;
      hasNewKeys = true;
    }
    shapes[number] = key == null ? null : shapeOf(definition);
    pools[number] = null;
  }

  private PoolShape shapeOf(PoolDefinition definition) {
    String[] names = new String[definition.getDimensionsCount()];
    long[] capacities = new long[names.length];
    for (int i = 0; i < names.length; i++) {
      names[i] = definition.getDimensions(i).intern(); // A constant then compares by identity.
      capacities[i] = definition.getCapacities(i);
    }
    if (sharedShapes.size() == SHARED_SHAPES_MAX) {
      sharedShapes.clear();
    }
    long[] reserved = definition.getReservedList().stream().mapToLong(Long::longValue).toArray();
    var state = PoolShape.State.of(definition.getClosed(), definition.getExclusive());
    Map<String, String> labels = new TreeMap<>();
    definition.getLabelsList().forEach(label -> labels.put(label.getName(), label.getValue()));
    return sharedShapes.computeIfAbsent(
        new PoolShape(names, capacities, reserved, state, labels), shape -> shape);
  }

  /** Reads the use of one pool, and returns where that of the next begins. */
  private int readUse(PoolUpdate update, int from) throws StreamGapException {
    long number = update.getUses(from);
    PoolShape shape = number >= 0 && number < shapes.length ? shapes[(int) number] : null;
    int first = from + 2;
    if (shape == null || first + shape.dimensions() > update.getUsesCount()) {
      throw new StreamGapException("the use of pool number " + number + " fits no definition");
    }
    long[] used = new long[shape.dimensions()];
    for (int i = 0; i < used.length; i++) {
      used[i] = update.getUses(first + i);
    }
    pools[(int) number] = new PoolState(shape, used, update.getUses(from + 1));
    if (!hasNewKeys) {
      changed.set(index.positions[(int) number]);
    }
    return first + used.length;
  }

  /** A replica numbers the pools that it loads in the order of their keys, so most are in place. */
  private NumberedPoolView.Index sorted() {
    List<Integer> numbers = new ArrayList<>();
    for (int number = 0; number < keys.length; number++) {
      if (keys[number] != null) {
        numbers.add(number);
      }
    }
    numbers.sort(Comparator.comparing(this::keyOf));
    return new NumberedPoolView.Index(
        numbers.stream().map(this::keyOf).toArray(Key[]::new),
        numbers.stream().mapToInt(Integer::intValue).toArray());
  }

  private Key keyOf(int number) {
    return Objects.requireNonNull(keys[number]);
  }
}
