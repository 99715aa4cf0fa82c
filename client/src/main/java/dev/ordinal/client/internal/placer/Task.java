package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A {@link PlacementRequest} as the placer reads it.
 *
 * @param sharedDemands those that are the same on every machine
 * @param onMachine those that depend on the machine
 */
public record Task(
    Key key,
    Value value,
    Amounts size,
    Predicate<Key> filter,
    @Nullable ToDoubleBiFunction<Key, Pool> ranking,
    List<Demand> sharedDemands,
    List<Function<Key, Demand>> onMachine,
    List<Guard> guards,
    List<Operation> writes,
    Tenure tenure) {
  boolean allows(Key machine) {
    return filter.test(machine);
  }

  boolean hasLocalDemands() {
    return !onMachine.isEmpty();
  }

  List<Demand> localDemands(Key machine) {
    return onMachine.stream().map(demand -> demand.apply(machine)).toList();
  }

  List<Demand> localNames(Key machine) {
    return localDemands(machine).stream().filter(Demand::isExclusive).toList();
  }

  /** {@code machine}, then the shared demands, and then those for its first candidate. */
  Demand[] demands(Demand machine) {
    List<Demand> all = new ArrayList<>();
    all.add(machine);
    all.addAll(sharedDemands);
    if (hasLocalDemands()) {
      all.addAll(localDemands(machine.pools().get(0)));
    }
    return all.toArray(new Demand[0]);
  }

  /** Whether that index of the {@link #demands} is one of a demand that depends on the machine. */
  boolean isLocalDemand(int index) {
    return index > sharedDemands.size();
  }
}
