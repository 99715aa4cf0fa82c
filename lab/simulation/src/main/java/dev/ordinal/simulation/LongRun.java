package dev.ordinal.simulation;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A run of several hours: first the trials, among them all planted bugs, then new seeds.
 *
 * @param took the total time, including trials
 * @param seconds the time for the seeds
 */
record LongRun(long firstSeed, Duration took, Trials trials, SweepReport sweep, double seconds) {

  /**
   * @param checkout the sources in which bugs are planted
   * @param length the total time
   */
  static LongRun of(
      long firstSeed, Duration length, Path checkout, int threads, Consumer<String> progress) {
    long began = System.nanoTime();
    TimeBox time = new TimeBox(length);
    Trials trials = Trials.of(length, firstSeed, checkout, threads, progress);
    long seedsBegan = System.nanoTime();
    Iterator<Recipe> recipes =
        Stream.iterate(firstSeed, seed -> seed + 1)
            .takeWhile(seed -> time.allows(seed - firstSeed))
            .map(Recipe::of)
            .iterator();
    SweepReport sweep = Sweep.run(recipes, threads, progress);
    long ended = System.nanoTime();
    return new LongRun(
        firstSeed, Duration.ofNanos(ended - began), trials, sweep, (ended - seedsBegan) / 1e9);
  }

  /** Whether every invariant held and all planted bugs were found. */
  boolean succeeded() {
    return sweep.violations().isEmpty() && trials.succeeded();
  }
}
