package dev.ordinal.scheduler.chain;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import dev.ordinal.common.Internal;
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
import org.pcollections.TreePMap;

/**
 * The instances of a fleet on which a kind of task fits, ordered by its strategies. It is
 * immutable.
 *
 * <p>A task in a zone changes the score of every instance there. So instances with the same values
 * of all spread attributes form a cell, which is sorted by the rest of the score. A choice compares
 * only the first instance of each cell, and a change moves only one instance.
 *
 * <p>Tasks of all sizes can share the ranking of a task without amounts: a choice skips the
 * instances that are too full.
 */
@Internal
public final class Ranking {
  /** If more than one instance in this many has changed, sorting them all is faster. */
  private static final int REBUILD_SHARE = 4;

  private static final Comparator<Iterable<Part>> CELL_ORDER =
      Comparators.lexicographical(Comparator.<Part>naturalOrder());
  private static final IndexedSet<Entry> EMPTY_CELL =
      IndexedSet.empty(Entry::compareTo, entry -> entry.instance);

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
              || strategies.stream()
                  .anyMatch(each ->
                      each instanceof Strategy.Spread || each instanceof Strategy.LeastLoaded);
      String group = countsTasks ? rules.group() : "";
      return new Criteria(
          need, new Rules(group, rules.queries(), rules.distinctInstance(), strategies));
    }

    Criteria withoutGroup() {
      return new Criteria(
          need, new Rules("", rules.queries(), rules.distinctInstance(), rules.strategies()));
    }

    Criteria withoutStrategies() {
      return of(need, rules.with(List.of()));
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

  /** Whether an instance has the same score as {@code best}. */
  Predicate<Instance> tiedWith(Instance best) {
    long[] score = scoring.score(best);
    return other -> Arrays.equals(scoring.score(other), score);
  }

  /** Positions in a cell that have one score. The first is a candidate. */
  private record Tie(IndexedSet<Entry> cell, int from, int until) {}

  /**
   * One of the {@code wanted} instances with capacity for {@code task} that have the lowest score,
   * each with equal chance. It is fast if a fair part of those with capacity is wanted.
   */
  Optional<Instance> best(Dimensions task, Predicate<Instance> wanted, RandomGenerator chance) {
    List<Tie> leading = new ArrayList<>();
    for (IndexedSet<Entry> cell : cells.values()) {
      Entry first = cell.first(task, entry -> wanted.test(entry.instance));
      if (first != null) {
        leading.add(
            new Tie(
                cell,
                cell.countLeading(entry -> entry.compareTo(first) < 0),
                cell.countLeading(entry -> Arrays.compare(entry.ownScore, first.ownScore) <= 0)));
      }
    }
    if (leading.isEmpty()) {
      return Optional.empty();
    }
    List<Tie> ties = Scoring.lowest(leading, tie -> scoring.score(tie.cell.get(tie.from).instance));
    for (int draws = 0; draws < Candidates.DRAWS_MAX; draws++) {
      Instance drawn = draw(ties, chance);
      if (Dimensions.of(drawn.free()).holds(task) && wanted.test(drawn)) {
        return Optional.of(drawn);
      }
    }
    List<Instance> few =
        ties.stream()
            .flatMap(tie -> tie.cell.withRoom(task, tie.until).stream())
            .map(entry -> entry.instance)
            .filter(wanted)
            .toList();
    return Optional.of(few.get(chance.nextInt(few.size())));
  }

  private static Instance draw(List<Tie> ties, RandomGenerator chance) {
    int all = 0;
    for (Tie tie : ties) {
      all += tie.until - tie.from;
    }
    int drawn = chance.nextInt(all);
    for (Tie tie : ties) {
      if (tie.from + drawn < tie.until) {
        return tie.cell.get(tie.from + drawn).instance;
      }
      drawn -= tie.until - tie.from;
    }
    throw new AssertionError("the draw is beyond all " + all + " instances");
  }
}
