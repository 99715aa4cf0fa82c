package dev.ordinal.bench.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** The policy of a scheduler: the fullest of eight nodes that fit, from a random node on. */
final class NodeChoice {
  private static final int SAMPLE = 8;

  private static final Comparator<Resources> FULLEST =
      Comparator.comparingLong(Resources::gpuMilli).thenComparingLong(Resources::cpuMilli);

  private final SplittableRandom random;
  private final int ownFrom;
  private final int ownUntil;

  /** The policy of the scheduler {@code index}, from 0. */
  NodeChoice(Scenario scenario, int index, int schedulers) {
    int owned = scenario.ownNodes() ? scenario.trace().nodes().size() : 0;
    this.random = new SplittableRandom(index);
    this.ownFrom = owned * index / schedulers;
    this.ownUntil = owned * (index + 1) / schedulers;
  }

  /** Up to eight nodes, the best first. Empty if {@code need} fits nowhere. */
  List<Integer> of(Resources need, Resources[] free) {
    List<Integer> own = ownFrom == ownUntil ? List.of() : among(need, free, ownFrom, ownUntil);
    return own.isEmpty() ? among(need, free, 0, free.length) : own;
  }

  private List<Integer> among(Resources need, Resources[] free, int from, int until) {
    List<Integer> fitting = new ArrayList<>(SAMPLE);
    int node = random.nextInt(from, until);
    for (int left = until - from; left > 0 && fitting.size() < SAMPLE; left--) {
      if (free[node].covers(need)) {
        fitting.add(node);
      }
      node = node + 1 == until ? from : node + 1;
    }
    fitting.sort((one, other) -> FULLEST.compare(free[one], free[other]));
    return fitting;
  }
}
