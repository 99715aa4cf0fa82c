package dev.ordinal.console.view;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Row;
import java.util.List;

/** What a row holds of a pool. */
public record ShownAllocation(String pool, String amounts, Allocation.Kind kind) {
  public static ShownAllocation of(Allocation held) {
    return new ShownAllocation(KeyNames.of(held.pool()), held.amounts().toString(), held.kind());
  }

  static List<ShownAllocation> of(Row row) {
    return row.allocations().stream().map(ShownAllocation::of).toList();
  }

  String words() {
    return switch (kind) {
      case ORDINARY -> pool + ": " + amounts;
      case RESERVATION -> pool + ": " + amounts + " (reserved)";
      case NAME -> pool + " (name)";
    };
  }
}
