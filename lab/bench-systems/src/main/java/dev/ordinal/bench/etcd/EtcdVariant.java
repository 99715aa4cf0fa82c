package dev.ordinal.bench.etcd;

import dev.ordinal.bench.system.Setting;
import java.util.List;
import java.util.Map;

/**
 * How a scheduler uses etcd's API.
 *
 * @param candidates the most nodes that a placement names
 * @param hasSmallKeys whether caches watch an empty key for each task, apart from its row
 */
record EtcdVariant(int candidates, boolean hasSmallKeys) {
  private static final String SMALL = "small-keys";
  private static final Setting CANDIDATES =
      new Setting("candidates", List.of("1", "3", "8"), false);
  private static final Setting WATCHED = new Setting("watched", List.of("rows", SMALL), false);

  /** A single scheduler has no conflicts, so further candidates could not help it. */
  static List<Setting> settings(int schedulers) {
    return schedulers == 1 ? List.of(WATCHED) : List.of(CANDIDATES, WATCHED);
  }

  /** A setting that {@code values} lacks is not tuned. */
  static EtcdVariant of(Map<String, String> values) {
    return new EtcdVariant(
        Integer.parseInt(CANDIDATES.valueIn(values)), SMALL.equals(WATCHED.valueIn(values)));
  }
}
