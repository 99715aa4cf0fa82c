package dev.ordinal.architecture.planted;

import java.util.stream.IntStream;

/** Uses other threads through a stream. */
public final class SumsInParallel {
  public int sum() {
    return IntStream.range(0, 10).parallel().sum();
  }
}
