package dev.ordinal.manager.scaling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The recent observations of a service, the oldest first. They have one count, and no gap. */
public record UseHistory(List<Observation> all) {
  public static final UseHistory EMPTY = new UseHistory(List.of());

  private static final Duration GAP_MAX = Duration.ofSeconds(45);

  public UseHistory {
    all = List.copyOf(all);
  }

  public UseHistory with(Observation next) {
    List<Observation> kept = new ArrayList<>(all);
    if (!all.isEmpty()
        && (all.getLast().desired() != next.desired()
            || next.millis() - all.getLast().millis() > GAP_MAX.toMillis())) {
      kept.clear();
    }
    kept.add(next);
    return new UseHistory(new UseHistory(kept).last(TargetTracking.SHRINK_AFTER).orElse(kept));
  }

  /** Returns the observations that span this time; empty if the history is shorter. */
  Optional<List<Observation>> last(Duration time) {
    for (int index = all.size() - 1; index >= 0; index--) {
      if (all.getLast().millis() - all.get(index).millis() >= time.toMillis()) {
        return Optional.of(all.subList(index, all.size()));
      }
    }
    return Optional.empty();
  }
}
