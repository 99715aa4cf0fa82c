package dev.ordinal.manager.attempt;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Knows for how long instances or schedulers have been absent, as one observer has seen it. The
 * store does not record that, so a new observer begins at zero. An instance is then lost later, and
 * never too early. For one thread.
 */
public final class Absences {
  private final Map<String, Long> sinceMillis = new HashMap<>();

  /** Notes that exactly these instances are absent now. */
  public void observe(Set<String> absent, long nowMillis) {
    sinceMillis.keySet().retainAll(absent);
    absent.forEach(id -> sinceMillis.putIfAbsent(id, nowMillis));
  }

  /** Notes that an instance may have been back between two observations. */
  public void restart(String instance) {
    sinceMillis.remove(instance);
  }

  /** Returns whether the instance has been absent for longer than {@code patienceMillis}. */
  public boolean isLost(String instance, long patienceMillis, long nowMillis) {
    return nowMillis - sinceMillis.getOrDefault(instance, nowMillis) > patienceMillis;
  }

  /** Returns the last moment before a further instance is lost. */
  public long nextLossMillis(long patienceMillis, long nowMillis) {
    return sinceMillis.values().stream()
        .mapToLong(since -> since + patienceMillis)
        .filter(millis -> millis >= nowMillis)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
