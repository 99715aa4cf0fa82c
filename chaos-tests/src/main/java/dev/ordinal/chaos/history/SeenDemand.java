package dev.ordinal.chaos.history;

import java.util.List;

/**
 * Asks for {@code amounts} from each of the first {@code distinct} of {@code pools} that have them.
 *
 * @param forced whether full and closed pools follow, if too few fit
 */
public record SeenDemand(SeenAmounts amounts, List<String> pools, int distinct, boolean forced) {
  public SeenDemand(SeenAmounts amounts, List<String> pools) {
    this(amounts, pools, 1, false);
  }

  public SeenDemand {
    pools = List.copyOf(pools);
  }
}
