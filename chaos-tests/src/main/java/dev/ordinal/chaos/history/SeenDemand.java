package dev.ordinal.chaos.history;

import java.util.List;

/**
 * Asks for {@code amounts} from each of the first {@code distinct} of {@code pools} that have them.
 */
public record SeenDemand(SeenAmounts amounts, List<String> pools, int distinct, Kind kind) {
  public enum Kind {
    ORDINARY,
    /** Full and closed pools follow, if too few fit. */
    FORCED,
    /** Exactly the demands for {@link PoolJudge#NODES} of rows under {@link PoolJudge#WAITING}. */
    RESERVING,
    /** Exactly the demands for {@link PoolJudge#NAMES}. */
    EXCLUSIVE
  }

  public SeenDemand(SeenAmounts amounts, List<String> pools) {
    this(amounts, pools, 1, Kind.ORDINARY);
  }

  public SeenDemand {
    pools = List.copyOf(pools);
  }
}
