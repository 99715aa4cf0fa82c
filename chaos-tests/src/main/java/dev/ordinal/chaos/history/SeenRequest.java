package dev.ordinal.chaos.history;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Set;

/**
 * What a client asks of the placer: one task, or a gang of equal ones.
 *
 * @param name unique in its history, and the value of each of its rows
 * @param tasks their keys
 * @param size what each task takes of its machine
 */
public record SeenRequest(
    String name,
    List<String> tasks,
    SeenAmounts size,
    long waitMillis,
    int priority,
    Set<Feature> features) {
  /** What a request may use beside a machine. */
  public enum Feature {
    /** While it waits, it has rows under {@link PlacerJudge#RESERVATIONS}. */
    RESERVING,
    /** Each task also takes its size of {@link PlacerJudge#QUOTA}. */
    QUOTA,
    /** The keys of its rows begin with {@link PlacerJudge#ROW_TEMPLATE}. */
    UNDER_MACHINE
  }

  public SeenRequest {
    tasks = List.copyOf(tasks);
    features = Sets.immutableEnumSet(features);
  }

  public boolean has(Feature feature) {
    return features.contains(feature);
  }
}
