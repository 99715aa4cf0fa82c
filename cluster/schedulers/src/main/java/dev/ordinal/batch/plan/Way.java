package dev.ordinal.batch.plan;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * How room is made for a job that does not fit.
 *
 * @param places the number of its tasks for each instance; these are reserved until it starts
 * @param stops the tasks of less important jobs to stop: their numbers, by job
 */
public record Way(SortedMap<String, Integer> places, SortedMap<String, SortedSet<Integer>> stops) {
  public Way {
    places = Collections.unmodifiableSortedMap(new TreeMap<>(places));
    stops = Collections.unmodifiableSortedMap(new TreeMap<>(stops));
  }

  static Way to(List<String> instances, SortedMap<String, SortedSet<Integer>> stops) {
    SortedMap<String, Integer> places = new TreeMap<>();
    instances.forEach(instance -> places.merge(instance, 1, Integer::sum));
    return new Way(places, stops);
  }
}
