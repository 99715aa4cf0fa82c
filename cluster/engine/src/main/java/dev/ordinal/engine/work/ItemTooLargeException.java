package dev.ordinal.engine.work;

import dev.ordinal.client.Transaction;

/** A work item exceeds the limits of a transaction. Its round can go on without it. */
public final class ItemTooLargeException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public ItemTooLargeException(WorkItem item) {
    super(
        ("%s is too large for one transaction, which has at most %d MiB and %d writes;"
                + " use fewer tasks, tags or ports, or smaller rows")
            .formatted(item.name(), Transaction.BYTES_MAX >> 20, Transaction.OPERATIONS_MAX));
  }
}
