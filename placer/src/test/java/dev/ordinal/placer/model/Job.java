package dev.ordinal.placer.model;

import dev.ordinal.placer.request.Strategy;
import dev.ordinal.placer.request.Task;
import dev.ordinal.placer.rig.Wish;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One task, as the model knows it.
 *
 * @param wants those that are the same on every machine come first
 * @param isUnderMachine whether its row's key begins with its machine's name
 */
record Job(
    String key, Map<String, Long> size, Choice choice, List<Want> wants, boolean isUnderMachine) {
  /** The selectors that jobs have, and what each means. */
  static final SortedMap<String, Predicate<Map<String, String>>> SELECTORS =
      new TreeMap<>(
          Map.of(
              "", _ -> true,
              "zone=a", labels -> "a".equals(labels.get("zone")),
              "zone=b|c", labels -> Set.of("b", "c").contains(labels.getOrDefault("zone", "")),
              "zone!=a", labels -> !"a".equals(labels.get("zone")),
              "ssd", labels -> labels.containsKey("ssd"),
              "zone,!ssd", labels -> labels.containsKey("zone") && !labels.containsKey("ssd")));

  /** How it chooses a machine. Null allows all machines. */
  record Choice(
      String selector,
      @Nullable List<String> machines,
      List<String> preferred,
      Strategy strategy) {}

  /** Asks for {@code count} of the candidates. With 0 units, they are names. */
  record Want(long units, int count, List<String> candidates) {
    boolean isName() {
      return units == 0;
    }

    Map<String, Long> amounts() {
      return isName() ? Map.of() : Map.of("units", units);
    }
  }

  boolean allows(String machine, Map<String, String> labels) {
    List<String> listed = choice.machines;
    String over = choice.strategy.over();
    return (listed == null || listed.contains(machine))
        && Objects.requireNonNull(SELECTORS.get(choice.selector)).test(labels)
        && (over.isEmpty() || labels.containsKey(over));
  }

  String rowOn(String machine) {
    return isUnderMachine ? "run/%s/%s".formatted(Cluster.nameOf(machine), key) : key;
  }

  Job named(String other) {
    return new Job(other, size, choice, wants, isUnderMachine);
  }

  Task task() {
    Wish wish = Wish.task(key, text(size)).matching(choice.selector).choosing(choice.strategy);
    Stream.ofNullable(choice.machines).forEach(wish::on);
    wants.forEach(want -> wish.also(text(want.amounts()), want.count, want.candidates));
    return (isUnderMachine ? wish.under("run/{name}/") : wish)
        .preferring(choice.preferred)
        .asTask();
  }

  private static String text(Map<String, Long> amounts) {
    return new TreeMap<>(amounts)
        .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }
}
