package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.MachineDemand;
import dev.ordinal.client.Operation;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Strategy;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A {@link PlacementRequest} as the placer reads it.
 *
 * @param machines the only ones that are allowed; null for any
 * @param sharedDemands those that are the same on every machine
 */
public record Task(
    Key key,
    Value value,
    boolean isValueTemplate,
    String rowPrefix,
    Amounts size,
    String selector,
    Strategy strategy,
    @Nullable MachineList machines,
    @Nullable Predicate<Key> filter,
    @Nullable ToDoubleBiFunction<Key, Pool> ranking,
    List<Demand> sharedDemands,
    List<MachineDemand> machineDemands,
    List<Guard> guards,
    List<Operation> writes,
    Tenure tenure) {
  boolean hasFunction() {
    return filter != null || ranking != null;
  }
}
