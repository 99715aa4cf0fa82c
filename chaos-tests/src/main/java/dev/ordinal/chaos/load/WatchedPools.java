package dev.ordinal.chaos.load;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.chaos.history.SeenAmounts;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.proto.store.v1.PoolDefinition;
import dev.ordinal.proto.store.v1.PoolUpdate;
import dev.ordinal.server.pools.PoolTable;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/** The pools of one simulated stream. It reads the updates as store.proto describes them. */
public final class WatchedPools {
  private final Map<Integer, PoolDefinition> definitions = new HashMap<>();
  private final Map<Integer, SeenRow> rows = new HashMap<>();

  /** Returns the order ID of the pools afterwards; none while the first state is incomplete. */
  public OptionalLong apply(PoolTable.Step step) {
    PoolUpdate update;
    try {
      update = PoolUpdate.parseFrom(step.update().toByteString());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("an update of pools is malformed", e);
    }
    for (PoolDefinition definition : update.getDefinitionsList()) {
      definitions.put(definition.getNumber(), definition);
      rows.remove(definition.getNumber());
    }
    for (Iterator<Long> uses = update.getUsesList().iterator(); uses.hasNext(); ) {
      int number = Math.toIntExact(uses.next());
      rows.put(number, row(Objects.requireNonNull(definitions.get(number), "a definition"), uses));
    }
    return update.hasOrder() ? OptionalLong.of(update.getOrder()) : OptionalLong.empty();
  }

  private static SeenRow row(PoolDefinition pool, Iterator<Long> uses) {
    long allocations = uses.next();
    Map<String, Long> capacity = new HashMap<>();
    Map<String, Long> used = new HashMap<>();
    for (int i = 0; i < pool.getDimensionsCount(); i++) {
      capacity.put(pool.getDimensions(i), pool.getCapacities(i));
      used.put(pool.getDimensions(i), uses.next());
    }
    return SeenRow.watched(
        pool.getKey().toString(StandardCharsets.ISO_8859_1),
        new SeenContent.Pool(
            SeenAmounts.of(capacity), SeenAmounts.of(used), allocations, pool.getClosed()));
  }

  /** Ascending by key. */
  public List<SeenRow> rows() {
    return rows.values().stream().sorted(Comparator.comparing(SeenRow::key)).toList();
  }
}
