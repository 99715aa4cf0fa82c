package dev.ordinal.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations that were added after {@link Operation} was released. That type is sealed, so a
 * new case would break the switches of existing programs. Each of these is therefore an {@link
 * Operation.Put}, whose value has the variant attached.
 */
sealed interface PutVariant extends Attachment {
  /** The arguments after the key, as {@code toString} of a record lists them. */
  String arguments(Operation.Put put);

  /** The text that {@code put} would have if this variant were a case of {@link Operation}. */
  default String describe(Operation.Put put) {
    return "%s[key=%s, %s, blind=%b]"
        .formatted(getClass().getSimpleName(), put.key(), arguments(put), put.blind());
  }

  private static void checkCount(List<AllocationRequest> demands) {
    long allocations = 0;
    for (AllocationRequest demand : demands) {
      allocations += demand.count();
    }
    if (allocations > Demand.PER_ROW_MAX) {
      throw new IllegalArgumentException(
          "a row has at most %d allocations, but these demands ask for %d"
              .formatted(Demand.PER_ROW_MAX, allocations));
    }
  }

  record Allocate(List<AllocationRequest> demands) implements PutVariant {
    public Allocate {
      checkCount(demands);
    }

    @Override
    public String arguments(Operation.Put put) {
      return "value=%s, tenure=%s, demands=%s".formatted(put.value(), put.tenure(), demands);
    }
  }

  /** {@code pools} is null if all allocations are replaced. */
  record Reallocate(@Nullable KeyRange pools, List<AllocationRequest> demands)
      implements PutVariant {
    public Reallocate {
      checkCount(demands);
    }

    @Override
    public String arguments(Operation.Put put) {
      return (pools == null ? "" : "pools=" + pools + ", ") + "demands=" + demands;
    }
  }

  record Update() implements PutVariant {
    @Override
    public String arguments(Operation.Put put) {
      return "value=" + put.value();
    }
  }

  record CreatePool(Amounts capacity) implements PutVariant {
    @Override
    public String arguments(Operation.Put put) {
      return "capacity=" + capacity;
    }
  }

  record ResizePool(Amounts capacity) implements PutVariant {
    @Override
    public String arguments(Operation.Put put) {
      return "capacity=" + capacity;
    }
  }

  record SetPoolClosed(boolean closed) implements PutVariant {
    @Override
    public String arguments(Operation.Put put) {
      return "closed=" + closed;
    }
  }

  record SetCapacity(String dimension, long capacity) implements PutVariant {
    public SetCapacity {
      Amounts.check(dimension, capacity);
    }

    @Override
    public String arguments(Operation.Put put) {
      return "dimension=" + dimension + ", capacity=" + capacity;
    }
  }

  record DeleteHolders(KeyRange rows) implements PutVariant {
    @Override
    public String arguments(Operation.Put put) {
      return "rows=" + rows;
    }
  }
}
