package dev.ordinal.client;

import java.util.List;

/**
 * What an operation does with pools. {@link Operation} is sealed and released, so it can get no
 * further case. Such an operation is an {@link Operation.Put}, whose {@link Value} carries this.
 */
sealed interface PoolWrite {
  record Allocating(List<Demand> demands) implements PoolWrite {
    public Allocating {
      if (demands.size() > Demand.PER_ROW_MAX) {
        throw new IllegalArgumentException(
            "a row has at most %d demands, this one %d"
                .formatted(Demand.PER_ROW_MAX, demands.size()));
      }
    }
  }

  record Creating(Amounts capacity) implements PoolWrite {}

  record Resizing(Amounts capacity) implements PoolWrite {}

  record Closing(boolean closed) implements PoolWrite {}
}
