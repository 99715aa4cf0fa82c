package dev.ordinal.bench.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** The policy of all schedulers: the fullest of eight nodes that fit, from a random node on. */
final class NodeChoice {
  private static final int SAMPLE = 8;
  private static final int ALTERNATIVES = 3;
  private static final Comparator<Resources> FULLEST =
      Comparator.comparingLong(Resources::gpuMilli).thenComparingLong(Resources::cpuMilli);

  private NodeChoice() {}

  /** Up to three nodes, the best first. Empty if {@code need} fits nowhere. */
  static List<Integer> of(Resources need, Resources[] free, SplittableRandom random) {
    List<Integer> fitting = new ArrayList<>(SAMPLE);
    int node = random.nextInt(free.length);
    for (int tried = 0; tried < free.length && fitting.size() < SAMPLE; tried++) {
      if (free[node].covers(need)) {
        fitting.add(node);
      }
      node = node + 1 == free.length ? 0 : node + 1;
    }
    fitting.sort((one, other) -> FULLEST.compare(free[one], free[other]));
    return fitting.subList(0, Math.min(ALTERNATIVES, fitting.size()));
  }
}
