package dev.ordinal.experiment.cell;

import java.util.SplittableRandom;

/**
 * Random numbers from a seed. {@link StrictMath} and a specified generator make them the same on
 * every machine.
 */
final class Draws {
  private static final double MICROS = 1e6;

  private Draws() {}

  /** An exponentially distributed time in microseconds. */
  static long exponentialMicros(SplittableRandom random, double meanSeconds) {
    return Math.round(-StrictMath.log(1 - random.nextDouble()) * meanSeconds * MICROS);
  }

  /** A geometrically distributed number of at least 1, with this mean. */
  static int geometric(SplittableRandom random, double mean) {
    if (mean <= 1) {
      return 1;
    }
    double tail = StrictMath.log(1 - random.nextDouble()) / StrictMath.log(1 - 1 / mean);
    return 1 + (int) tail;
  }
}
