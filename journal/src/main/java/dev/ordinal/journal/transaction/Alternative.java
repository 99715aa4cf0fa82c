package dev.ordinal.journal.transaction;

import java.util.List;
import java.util.function.Predicate;

/** One branch of a group. It is taken if its guards hold and its operations succeed. */
public record Alternative(List<Guard> guards, List<Operation> operations) {
  public Alternative {
    guards = List.copyOf(guards);
    operations = List.copyOf(operations);
  }

  boolean hasOperation(Predicate<Operation> wanted) {
    for (Operation operation : operations) {
      if (wanted.test(operation)) {
        return true;
      }
    }
    return false;
  }

  /** Whether an operation follows one that has demands, and so could free capacity for them. */
  public boolean continuesAfterDemands() {
    for (int i = 0; i < operations.size() - 1; i++) {
      List<Demand> demands = operations.get(i).demands();
      if (demands != null && !demands.isEmpty()) {
        return true;
      }
    }
    return false;
  }

  public boolean hasForcedDemand() {
    for (int i = 0; i < operations.size(); i++) {
      List<Demand> demands = operations.get(i).demands();
      for (int at = 0; demands != null && at < demands.size(); at++) {
        if (demands.get(at).kind() == Demand.Kind.FORCED) {
          return true;
        }
      }
    }
    return false;
  }

  int namedPools() {
    int pools = 0;
    for (Operation operation : operations) {
      List<Demand> demands = operation.demands();
      if (demands != null) {
        pools += Demand.allocationsOf(demands);
      } else if (operation instanceof Operation.ChangePool
          || operation instanceof Operation.SetCapacity
          || operation instanceof Operation.LabelPool) {
        pools++;
      }
    }
    return pools;
  }

  /** The number of the labels that it sets on pools or removes. */
  int poolLabels() {
    int labels = 0;
    for (int i = 0; i < operations.size(); i++) {
      labels += operations.get(i) instanceof Operation.LabelPool each ? each.changes().size() : 0;
    }
    return labels;
  }

  /** The number of its guards, operations and candidates. */
  int namedKeys() {
    int keys = guards.size() + operations.size();
    for (Operation operation : operations) {
      List<Demand> demands = operation.demands();
      if (demands != null) {
        for (Demand demand : demands) {
          keys += demand.pools().size();
        }
      }
    }
    return keys;
  }
}
