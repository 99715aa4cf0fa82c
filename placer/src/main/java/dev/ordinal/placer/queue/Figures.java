package dev.ordinal.placer.queue;

/**
 * The placer's state in numbers.
 *
 * @param forMachines the calls that wait for a machine, or for devices or names under one
 * @param forShared those that wait for a quota, or another pool or name that all machines share
 * @param longestWaitMillis among the calls that are first in their lines
 */
public record Figures(
    long forMachines, long forShared, long reserving, long longestWaitMillis, long bytes) {
  public static final Figures NONE = new Figures(0, 0, 0, 0, 0);
}
