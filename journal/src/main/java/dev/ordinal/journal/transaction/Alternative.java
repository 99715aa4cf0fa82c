package dev.ordinal.journal.transaction;

import java.util.List;

/** One branch of a group. It is taken if its guards hold and its operations succeed. */
public record Alternative(List<Guard> guards, List<Operation> operations) {
  public Alternative {
    guards = List.copyOf(guards);
    operations = List.copyOf(operations);
  }
}
