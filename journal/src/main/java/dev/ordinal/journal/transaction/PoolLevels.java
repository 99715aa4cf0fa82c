package dev.ordinal.journal.transaction;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.settings.FeatureLevel;
import java.util.List;

/** The lowest feature level whose replicas understand a use of pools. */
public final class PoolLevels {
  /** The limits at feature level 0.7. */
  public static final int EARLY_ALLOCATIONS_MAX = 4;

  public static final int EARLY_DIMENSIONS_MAX = 16;
  public static final int EARLY_POOL_BYTES_MAX = 480;

  private PoolLevels() {}

  static FeatureLevel of(Operation operation) {
    return switch (operation) {
      case Operation.Put(_, _, _, _, var demands) ->
          demands == null ? FeatureLevel.V0_1 : ofDemands(demands);
      case Operation.CreatePool(Key key, Amounts capacity, _) -> ofPool(key, capacity);
      case Operation.ChangePool(Key key, var capacity, _, _) ->
          ofPool(key, capacity == null ? Amounts.of("") : capacity);
      case Operation.Reallocate(_, var demands, var replaced, _) ->
          replaced != null || ofDemands(demands) == FeatureLevel.V0_9
              ? FeatureLevel.V0_9
              : FeatureLevel.V0_8;
      case Operation.SetCapacity _, Operation.UpdateValue _, Operation.DeleteHolders _ ->
          FeatureLevel.V0_8;
      case Operation.Delete _,
          Operation.DeleteRange _,
          Operation.Add _,
          Operation.Claim _,
          Operation.CreateCounter _,
          Operation.SetBounds _ ->
          FeatureLevel.V0_1;
    };
  }

  private static FeatureLevel ofDemands(List<Demand> demands) {
    for (Demand demand : demands) {
      if (demand.kind() == Demand.Kind.RESERVING || demand.kind() == Demand.Kind.EXCLUSIVE) {
        return FeatureLevel.V0_9;
      }
    }
    for (Demand demand : demands) {
      if (demand.kind() == Demand.Kind.FORCED
          || demand.distinct() > 1
          || demand.amounts().writtenTerms() > EARLY_DIMENSIONS_MAX) {
        return FeatureLevel.V0_8;
      }
    }
    return ofRow(demands.size());
  }

  /** For a row with so many allocations. */
  public static FeatureLevel ofRow(int allocations) {
    return allocations > EARLY_ALLOCATIONS_MAX ? FeatureLevel.V0_8 : FeatureLevel.V0_7;
  }

  /** For a pool that is not overcommitted. */
  public static FeatureLevel ofPool(Key key, Amounts capacity) {
    return capacity.writtenTerms() > EARLY_DIMENSIONS_MAX
            || key.length() + capacity.text().length > EARLY_POOL_BYTES_MAX
        ? FeatureLevel.V0_8
        : FeatureLevel.V0_7;
  }
}
