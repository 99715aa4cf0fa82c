package dev.ordinal.experiment.stored;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.demo.model.Node;

/** The order ID through which a scheduler knows the store, including its own commits. */
public interface ReadPoint {
  HistoryId history();

  /** Everything through this order ID is known. */
  OrderId order();

  /** Every placement on {@code node} through this order ID is known. */
  OrderId order(Node node);
}
