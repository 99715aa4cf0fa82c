package dev.ordinal.client.internal.placer;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Matches labels, so that a ranking prefers only machines that the task may use. It checks no
 * syntax, because the leader does that, and decides.
 */
final class Selector {
  private Selector() {}

  static Predicate<Map<String, String>> parse(String text) {
    Predicate<Map<String, String>> all = _ -> true;
    for (String term : Splitter.on(',').trimResults().omitEmptyStrings().split(text)) {
      all = all.and(term(term));
    }
    return all;
  }

  private static Predicate<Map<String, String>> term(String term) {
    int equals = term.indexOf('=');
    if (equals < 0) {
      boolean isNegated = term.startsWith("!");
      String name = term.substring(isNegated ? 1 : 0).strip();
      return labels -> labels.containsKey(name) != isNegated;
    }
    boolean isNegated = term.startsWith("!", equals - 1);
    String name = term.substring(0, isNegated ? equals - 1 : equals).strip();
    List<String> values = Splitter.on('|').trimResults().splitToList(term.substring(equals + 1));
    return labels -> (labels.containsKey(name) && values.contains(labels.get(name))) != isNegated;
  }
}
