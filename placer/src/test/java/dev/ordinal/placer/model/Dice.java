package dev.ordinal.placer.model;

import java.util.List;
import java.util.SplittableRandom;

/** All the chance of one run. */
record Dice(SplittableRandom random) {
  static final int MACHINES = 4;
  static final List<String> ZONES = List.of("a", "b", "c");

  boolean percent(int percent) {
    return random.nextInt(100) < percent;
  }

  /** Both are inclusive. */
  int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** It may not exist. */
  String machine() {
    return "node/" + random.nextInt(MACHINES);
  }
}
