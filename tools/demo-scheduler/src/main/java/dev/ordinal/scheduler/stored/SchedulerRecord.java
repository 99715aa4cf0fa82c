package dev.ordinal.scheduler.stored;

import dev.ordinal.client.Key;
import dev.ordinal.client.Refusal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the store holds under {@code scheduler/NAME}: what a scheduler has done so far.
 *
 * @param attempts tasks proposed, each as often as it was
 * @param conflicts the number of refused tasks, by kind
 * @param losses the last refusals, the oldest first
 */
public record SchedulerRecord(
    String scheduler,
    long attempts,
    long placed,
    Map<Refusal.Kind, Long> conflicts,
    List<Loss> losses) {
  /** The prefix of these records. */
  public static final Key ALL = Key.of("scheduler/");

  public SchedulerRecord {
    conflicts = Collections.unmodifiableSortedMap(new TreeMap<>(conflicts));
    losses = List.copyOf(losses);
  }

  /**
   * A refused task. The last transaction that changed {@code key} through {@code order} has won.
   *
   * @param key empty if the conflict was about the whole journal
   */
  public record Loss(String key, Refusal.Kind kind, long order) {}

  public Key key() {
    return Key.of(ALL.text() + scheduler);
  }
}
