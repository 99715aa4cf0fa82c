package dev.ordinal.batch.plan;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.ordinal.scheduler.chain.Obstacle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Why a job's tasks do not start now. */
public sealed interface Wait {
  /**
   * No instance has room for the next task.
   *
   * @param found how many tasks had room before it
   * @param wanted how many tasks must start
   * @param kept how many instances are reserved for another job
   * @param obstacles the reason for each other instance, by ID
   */
  record NoPlace(int found, int wanted, int kept, SortedMap<String, Obstacle> obstacles)
      implements Wait {
    public NoPlace {
      obstacles = Collections.unmodifiableSortedMap(new TreeMap<>(obstacles));
    }
  }

  /** The job {@code name} is first and does not fit; no job may pass it. */
  record Behind(String name) implements Wait {}

  /** A gang restarts when its {@code count} remaining old tasks have stopped. */
  record Stopping(int count) implements Wait {}

  /** Describes the reason in one line. */
  default String text() {
    return switch (this) {
      case NoPlace(int found, int wanted, int kept, SortedMap<String, Obstacle> obstacles) ->
          "has room for %d of %d tasks; %s".formatted(found, wanted, text(kept, obstacles));
      case Behind(String name) -> "waits behind job %s".formatted(name);
      case Stopping(int count) -> "restarts when %d tasks have stopped".formatted(count);
    };
  }

  private static String text(int kept, SortedMap<String, Obstacle> obstacles) {
    List<String> reasons = new ArrayList<>();
    if (kept > 0) {
      reasons.add("%d reserved for another job".formatted(kept));
    }
    SortedMap<Obstacle, Long> counts =
        obstacles.values().stream().collect(groupingBy(each -> each, TreeMap::new, counting()));
    counts.forEach((obstacle, count) -> reasons.add("%d %s".formatted(count, obstacle)));
    return reasons.isEmpty()
        ? "there are no instances"
        : "obstacles on instances: " + String.join(", ", reasons);
  }
}
