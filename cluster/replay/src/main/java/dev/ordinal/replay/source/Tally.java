package dev.ordinal.replay.source;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Counts where a replay departs from its trace, and names the first case of each kind. */
final class Tally {
  private final Map<String, Cases> kinds = new LinkedHashMap<>();

  private record Cases(long count, String first) {}

  /**
   * Counts one case.
   *
   * @param kind the subject of a sentence, such as "Jobs that were still running"
   */
  void count(String kind, String name) {
    kinds.merge(kind, new Cases(1, name), (old, _) -> new Cases(old.count + 1, old.first));
  }

  List<String> notes() {
    return kinds.entrySet().stream()
        .map(each ->
            String.format(
                Locale.ROOT,
                "%s: %,d, the first being %s.",
                each.getKey(),
                each.getValue().count,
                each.getValue().first))
        .toList();
  }
}
