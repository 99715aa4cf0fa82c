package dev.ordinal.chaos.history;

import java.util.List;

/** Asks for {@code amounts} from the first of {@code pools} that has them. */
public record SeenDemand(SeenAmounts amounts, List<String> pools) {
  public SeenDemand {
    pools = List.copyOf(pools);
  }
}
