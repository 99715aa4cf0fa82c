package dev.ordinal.console.cluster.view;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Catalog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How schedulers compete.
 *
 * @param sampled the number of recent conflicts from which {@code duels} and {@code keys} come
 * @param duels who beat whom, the most frequent first
 * @param keys the most contested keys
 */
public record Contention(
    List<Competitor> schedulers, int sampled, List<Duel> duels, List<ContestedKey> keys) {
  private static final int LINES_MAX = 6;

  /**
   * A scheduler; its copies count together.
   *
   * @param conflicts the number of refused tasks, by kind
   */
  public record Competitor(
      String name, int copies, long attempts, long placed, Map<String, Long> conflicts) {
    private Competitor plus(Competitor other) {
      Map<String, Long> all = new TreeMap<>(conflicts);
      other.conflicts.forEach((kind, count) -> all.merge(kind, count, Long::sum));
      return new Competitor(
          name, copies + other.copies, attempts + other.attempts, placed + other.placed, all);
    }
  }

  /**
   * A conflict that {@code loser} has lost to the last writer of {@code key} through {@code order}.
   */
  public record Defeat(String loser, String key, String kind, long order) {}

  /** What one scheduler process has published. */
  public record Report(Competitor scheduler, List<Defeat> defeats) {}

  /** How often one scheduler beat another. */
  public record Duel(String winner, String loser, long count) {}

  /** How many conflicts were about a key, and of which kinds. */
  public record ContestedKey(String key, long count, SortedSet<String> kinds) {}

  /** The reports of the schedulers of a cluster manager. */
  public static Stream<Report> reports(Catalog catalog) {
    return catalog.schedulers().stream()
        .map(each ->
            new Report(
                new Competitor(
                    each.scheduler(),
                    1,
                    each.tasks().attempts(),
                    each.tasks().placed(),
                    byName(each.conflicts())),
                each.losses().stream()
                    .map(loss ->
                        new Defeat(
                            each.scheduler(), loss.key(), loss.conflict().name(), loss.order()))
                    .toList()));
  }

  private static Map<String, Long> byName(Map<? extends Enum<?>, Long> counts) {
    Map<String, Long> named = new TreeMap<>();
    counts.forEach((kind, count) -> named.put(kind.name(), count));
    return named;
  }

  /**
   * Sums up the reports.
   *
   * @param winners who won each defeat, as far as that is known
   */
  public static Contention of(List<Report> reports, Map<Defeat, String> winners) {
    Map<String, Competitor> schedulers = new TreeMap<>();
    reports.forEach(
        each -> schedulers.merge(each.scheduler().name(), each.scheduler(), Competitor::plus));
    List<Defeat> defeats = reports.stream().flatMap(each -> each.defeats().stream()).toList();
    return new Contention(
        List.copyOf(schedulers.values()), defeats.size(), duels(defeats, winners), keys(defeats));
  }

  private static List<Duel> duels(List<Defeat> defeats, Map<Defeat, String> winners) {
    Map<Duel, Long> counts = new HashMap<>();
    for (Defeat defeat : defeats) {
      String winner = winners.get(defeat);
      if (winner != null) {
        counts.merge(new Duel(winner, defeat.loser(), 0), 1L, Long::sum);
      }
    }
    return counts.entrySet().stream()
        .map(each -> new Duel(each.getKey().winner(), each.getKey().loser(), each.getValue()))
        .sorted(
            Comparator.comparingLong(Duel::count)
                .reversed()
                .thenComparing(Duel::winner)
                .thenComparing(Duel::loser))
        .limit(LINES_MAX)
        .toList();
  }

  private static List<ContestedKey> keys(List<Defeat> defeats) {
    return defeats.stream()
        .filter(defeat -> !defeat.key().isEmpty())
        .collect(Collectors.groupingBy(Defeat::key))
        .entrySet()
        .stream()
        .map(each ->
            new ContestedKey(
                Printable.of(each.getKey()),
                each.getValue().size(),
                each.getValue().stream()
                    .map(Defeat::kind)
                    .collect(Collectors.toCollection(TreeSet::new))))
        .sorted(
            Comparator.comparingLong(ContestedKey::count)
                .reversed()
                .thenComparing(ContestedKey::key))
        .limit(LINES_MAX)
        .toList();
  }
}
