package dev.ordinal.journal.transaction;

import dev.ordinal.journal.pool.Amounts;
import java.util.List;

/** Asks for {@code amounts} from the first of {@code pools} that has them. */
public record Demand(Amounts amounts, List<Key> pools) {
  public Demand {
    pools = List.copyOf(pools);
    if (pools.isEmpty()) {
      throw new IllegalArgumentException("a demand needs at least one pool, was none");
    }
  }
}
