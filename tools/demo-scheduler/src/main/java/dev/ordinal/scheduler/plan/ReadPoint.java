package dev.ordinal.scheduler.plan;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.scheduler.cluster.Node;

/** The order ID through which a scheduler knows the store, including its own commits. */
public interface ReadPoint {
  HistoryId history();

  /** Everything through this order ID is known. */
  OrderId order();

  /** Whether it depends on own plans that may still be refused. */
  default boolean restsOnPlans() {
    return false;
  }

  /** Every placement on {@code node} through this order ID is known. */
  OrderId order(Node node);
}
