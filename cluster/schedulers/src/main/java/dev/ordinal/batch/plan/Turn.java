package dev.ordinal.batch.plan;

import dev.ordinal.manager.placement.Amount;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a job gets now.
 *
 * @param places the instance of each task to start, by task number
 * @param others instances that a task may have instead, if other schedulers are faster
 * @param held the room to hold for the job until it starts, by instance
 * @param why the reason why other tasks do not start; null: all start
 */
public record Turn(
    Candidate candidate,
    SortedMap<Integer, String> places,
    SortedMap<Integer, List<String>> others,
    @Nullable Way way,
    SortedMap<String, Amount> held,
    @Nullable Wait why) {
  public Turn {
    held = Collections.unmodifiableSortedMap(new TreeMap<>(held));
    places = Collections.unmodifiableSortedMap(new TreeMap<>(places));
    others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
  }
}
