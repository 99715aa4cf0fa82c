package dev.ordinal.placer.queue;

/**
 * The placer's state in numbers.
 *
 * @param forMachines the calls that wait for a machine, or for devices or names under one
 * @param forShared those that wait for a quota, or another pool or name that all machines share
 * @param longestWaitMillis among the calls that are first in their lines
 * @param usedRatio of the memory up to which calls may wait
 * @param fullestShareRatio the highest part of its share of that memory that an identity uses
 */
public record Figures(
    long forMachines,
    long forShared,
    long reserving,
    long longestWaitMillis,
    long bytes,
    double usedRatio,
    double fullestShareRatio) {
  public static final Figures NONE = new Figures(0, 0, 0, 0, 0, 0, 0);
}
