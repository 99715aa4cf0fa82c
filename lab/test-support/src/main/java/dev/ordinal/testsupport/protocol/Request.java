package dev.ordinal.testsupport.protocol;

import java.time.Duration;
import java.util.Set;

/**
 * Asks a JVM to run some tests of one class.
 *
 * @param method the name of one method, or empty for all
 * @param tags exactly the tags that the tests have
 * @param firstSeed the seed with which each sweep begins
 * @param sweepTime the time that the sweeps share
 */
public record Request(
    String className, String method, Set<String> tags, long firstSeed, Duration sweepTime) {

  /** Reads what {@link #toString} wrote. */
  public static Request parse(String line) {
    String[] words = line.split(" ", -1);
    return new Request(
        words[0],
        words[1],
        words[2].isEmpty() ? Set.of() : Set.of(words[2].split(",", -1)),
        Long.parseLong(words[3]),
        Duration.parse(words[4]));
  }

  @Override
  public String toString() {
    return "%s %s %s %s %s"
        .formatted(className, method, String.join(",", tags), firstSeed, sweepTime);
  }
}
