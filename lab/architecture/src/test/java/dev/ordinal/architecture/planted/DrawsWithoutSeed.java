package dev.ordinal.architecture.planted;

import java.util.Random;

/** Seeds its random numbers from the clock. */
public final class DrawsWithoutSeed {
  public int draw() {
    return new Random().nextInt();
  }
}
