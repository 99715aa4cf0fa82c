package dev.ordinal.replay.measure;

import java.util.List;
import java.util.SortedMap;

/**
 * The figures of all runs of a trace. Its components are the fields of {@code --json}.
 *
 * @param windowSeconds the time from the start that means are taken over
 * @param stepSeconds the time that one value of a series covers
 */
public record Report(
    String source,
    long seed,
    int instances,
    long gpus,
    int tasks,
    double windowSeconds,
    double stepSeconds,
    List<String> notes,
    List<Run> runs) {

  /**
   * The figures of one run.
   *
   * @param lostSeconds how long tasks ran in vain, in all
   */
  public record Run(
      String name,
      Level cpuPercent,
      Level memoryPercent,
      Level gpuPercent,
      Level instancesInUse,
      Level waitingTasks,
      long conflicts,
      double lostSeconds,
      Tasks tasks,
      SortedMap<String, Tasks> classes,
      SortedMap<String, Tasks> shares,
      SortedMap<String, OfScheduler> schedulers) {}

  /** A quantity over time. The series has the mean of each step. */
  public record Level(double mean, double peak, List<Double> series) {}

  /**
   * What became of some tasks.
   *
   * @param delayed how many waited a second or more
   * @param leftWaiting how many still waited at the end
   * @param lostSeconds how long they ran in vain, in all
   * @param givenUp how many were stopped early, and got no further attempt
   * @param completionSeconds from arrival to end, of those that have completed
   */
  public record Tasks(
      int count,
      long delayed,
      long leftWaiting,
      long preemptions,
      double lostSeconds,
      double meanSlowdown,
      Times waitSeconds,
      long completed,
      long givenUp,
      Times completionSeconds) {}

  /**
   * A time of each of some tasks. Without tasks, all values are 0.
   *
   * @param percentiles 0 to 100, so the last one is the longest
   */
  public record Times(double mean, List<Double> percentiles) {}

  /** The part of one scheduler in a run. */
  public record OfScheduler(long conflicts, Tasks tasks) {}
}
