package dev.ordinal.journal.transaction;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One step of a conditional transaction: a write, or a choice between two lists of steps. */
public sealed interface Step permits Operation, Step.Update, Step.Branch {
  /** Takes {@code then} if all conditions hold, or if there is none. */
  record Branch(List<Condition> conditions, List<Step> then, List<Step> otherwise) implements Step {
    public Branch {
      conditions = List.copyOf(conditions);
      then = List.copyOf(then);
      otherwise = List.copyOf(otherwise);
    }
  }

  /**
   * A put on an existing key that can keep its value or its lease. It is refused on a missing key
   * and on a counter.
   *
   * @param value null keeps the value
   * @param tenure null keeps the lease, or the remaining time to live
   */
  record Update(Key key, @Nullable Value value, @Nullable Tenure tenure) implements Step {
    /**
     * A put of only the parts that change. It needs the same rights, and as much space in leases.
     */
    public Operation.Put asPut() {
      return new Operation.Put(
          key,
          value == null ? Value.wrap(new byte[0]) : value,
          true,
          tenure == null ? Tenure.FOREVER : tenure);
    }
  }

  /** All steps of the tree, each branch before its own steps. */
  static List<Step> all(List<Step> steps) {
    List<Step> all = new ArrayList<>();
    addAll(steps, all);
    return all;
  }

  private static void addAll(List<Step> steps, List<Step> all) {
    for (Step step : steps) {
      all.add(step);
      if (step instanceof Branch branch) {
        addAll(branch.then(), all);
        addAll(branch.otherwise(), all);
      }
    }
  }
}
