package dev.ordinal.scheduler.chain;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ordinal.scheduler.chain.Scoring.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The instances of a fleet on which a kind of task fits, ordered by its strategies. It is
 * immutable.
 *
 * <p>A task in a zone changes the score of every instance there. So instances with the same values
 * of all spread attributes form a cell, which is sorted by the rest of the score. A choice compares
 * only the first instance of each cell, and a change moves only one instance.
 */
public final class Ranking {
  /** If more than one instance in so many has changed, sorting them all is faster. */
  private static final int REBUILD_SHARE = 4;

  private static final Comparator<Iterable<Part>> CELL_ORDER =
      Comparators.lexicographical(Comparator.<Part>naturalOrder());
  private static final IndexedSet<Entry> EMPTY_CELL =
      IndexedSet.empty(Entry::compareTo, entry -> entry.instance.id());

  private final Fleet fleet;
  private final Criteria criteria;
  private final Scoring scoring;

  /** No cell is empty. */
  private final TreePMap<List<Part>, IndexedSet<Entry>> cells;

  private Ranking(
      Fleet fleet,
      Criteria criteria,
      Scoring scoring,
      TreePMap<List<Part>, IndexedSet<Entry>> cells) {
    this.fleet = fleet;
    this.criteria = criteria;
    this.scoring = scoring;
    this.cells = cells;
  }

  /** What a ranking depends on, besides its fleet. */
  public record Criteria(Need need, Rules rules) {
    /** Leaves out what makes no difference, so that more tasks share a ranking. */
    static Criteria of(Need need, Rules rules) {
      List<Strategy> strategies = Scoring.deciding(rules);
      boolean countsTasks =
          rules.distinctInstance()
              || strategies.stream().anyMatch(Strategy.Spread.class::isInstance);
      String group = countsTasks ? rules.group() : "";
      return new Criteria(
          need, new Rules(group, rules.queries(), rules.distinctInstance(), strategies));
    }

    Criteria withoutGroup() {
      return new Criteria(
          need, new Rules("", rules.queries(), rules.distinctInstance(), rules.strategies()));
    }

    Criteria withoutStrategies() {
      return of(
          need, new Rules(rules.group(), rules.queries(), rules.distinctInstance(), List.of()));
    }
  }

  private static final class Entry {
    final long[] ownScore;
    final Instance instance;

    Entry(Scoring scoring, Instance instance) {
      this.ownScore = scoring.ownScore(instance);
      this.instance = instance;
    }

    int compareTo(Entry other) {
      int order = Arrays.compare(ownScore, other.ownScore);
      return order != 0 ? order : instance.id().compareTo(other.instance.id());
    }
  }

  /** Examines every instance. */
  static Ranking of(Fleet fleet, Criteria criteria) {
    Scoring scoring = Scoring.of(fleet, criteria.rules());
    Feasibility fits = new Feasibility(criteria.need(), criteria.rules());
    SortedMap<List<Part>, List<Entry>> entries = new TreeMap<>(CELL_ORDER);
    for (Instance instance : fleet.instances()) {
      if (fits.test(instance)) {
        entries
            .computeIfAbsent(scoring.parts(instance), _ -> new ArrayList<>())
            .add(new Entry(scoring, instance));
      }
    }
    SortedMap<List<Part>, IndexedSet<Entry>> cells = new TreeMap<>(CELL_ORDER);
    entries.forEach((parts, cell) -> cells.put(parts, EMPTY_CELL.holding(cell)));
    return new Ranking(fleet, criteria, scoring, TreePMap.fromSortedMap(cells));
  }

  Criteria criteria() {
    return criteria;
  }

  /** The number of instances in its fleet, which its memory is proportional to. */
  public int fleetSize() {
    return fleet.instances().size();
  }

  /** The ranking of another fleet. Examines only the instances in which the two differ. */
  Ranking on(Fleet other) {
    List<Instance> removed = new ArrayList<>();
    List<Instance> added = new ArrayList<>();
    fleet.compare(other, removed::add, added::add);
    if (removed.isEmpty() && added.isEmpty()) {
      return this;
    } else if (isMuch(added)) {
      return of(other, criteria);
    }
    Scoring counted = scoring;
    for (Instance instance : removed) {
      counted = counted.counting(instance, -1);
    }
    for (Instance instance : added) {
      counted = counted.counting(instance, 1);
    }
    return new Ranking(other, criteria, counted, without(removed).cells).with(added);
  }

  /** The ranking for criteria that differ only in the group. Examines only the groups' hosts. */
  Ranking forGroupOf(Criteria other) {
    List<Instance> hosts = new ArrayList<>(fleet.hosting(criteria.rules().group()));
    hosts.addAll(fleet.hosting(other.rules().group()));
    return isMuch(hosts)
        ? of(fleet, other)
        : new Ranking(fleet, other, Scoring.of(fleet, other.rules()), without(hosts).cells)
            .with(hosts);
  }

  private boolean isMuch(List<Instance> changed) {
    return changed.size() > fleetSize() / REBUILD_SHARE;
  }

  private Ranking with(List<Instance> instances) {
    TreePMap<List<Part>, IndexedSet<Entry>> changed = cells;
    for (Instance instance : instances) {
      if (Planner.obstacle(instance, criteria.need(), criteria.rules()) == null) {
        List<Part> parts = scoring.parts(instance);
        IndexedSet<Entry> cell = changed.getOrDefault(parts, EMPTY_CELL);
        changed = changed.plus(parts, cell.with(new Entry(scoring, instance)));
      }
    }
    return new Ranking(fleet, criteria, scoring, changed);
  }

  /** Takes instances of its fleet out of the choice. Their tasks still count in their parts. */
  Ranking without(Collection<Instance> instances) {
    TreePMap<List<Part>, IndexedSet<Entry>> changed = cells;
    for (Instance instance : instances) {
      List<Part> parts = scoring.parts(instance);
      IndexedSet<Entry> cell =
          changed.getOrDefault(parts, EMPTY_CELL).without(new Entry(scoring, instance));
      changed = cell.isEmpty() ? changed.minus(parts) : changed.plus(parts, cell);
    }
    return new Ranking(fleet, criteria, scoring, changed);
  }

  /** All instances that fit, by ID. The criteria must have no strategies. */
  List<Instance> fitting() {
    return Lists.transform(cells.getOrDefault(List.of(), EMPTY_CELL), entry -> entry.instance);
  }

  /** One of the instances with the lowest score, each with equal chance; empty: none fits. */
  Optional<Instance> best(RandomGenerator chance) {
    return best(_ -> true, chance);
  }

  /** The same among the {@code wanted} instances. It is fast if a fair part of all is wanted. */
  Optional<Instance> best(Predicate<Instance> wanted, RandomGenerator chance) {
    List<List<Entry>> leading = new ArrayList<>();
    for (IndexedSet<Entry> cell : cells.values()) {
      int first = Iterables.indexOf(cell, entry -> wanted.test(entry.instance));
      if (first >= 0) {
        long[] score = cell.get(first).ownScore;
        int until = cell.countLeading(entry -> Arrays.compare(entry.ownScore, score) <= 0);
        leading.add(cell.subList(first, until));
      }
    }
    List<List<Entry>> tied = Scoring.lowest(leading, run -> scoring.score(run.get(0).instance));
    // Each run begins with a wanted instance, so the draws end.
    return tied.isEmpty()
        ? Optional.empty()
        : Stream.generate(() -> draw(tied, chance)).filter(wanted).findFirst();
  }

  private static Instance draw(List<List<Entry>> runs, RandomGenerator chance) {
    int drawn = chance.nextInt(runs.stream().mapToInt(List::size).sum());
    int run = 0;
    while (drawn >= runs.get(run).size()) {
      drawn -= runs.get(run++).size();
    }
    return runs.get(run).get(drawn).instance;
  }
}
