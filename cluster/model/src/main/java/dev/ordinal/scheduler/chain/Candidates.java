package dev.ordinal.scheduler.chain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Searches a fleet without a ranking.
 *
 * @param allowed whether the task fits on an instance and may go there
 * @param contested whether a rival is filling an instance
 */
record Candidates(
    Fleet fleet,
    Need need,
    Predicate<Instance> allowed,
    Predicate<Instance> contested,
    RandomGenerator chance) {
  /** If a quarter of the instances fit, one search in 10,000 needs more draws. */
  static final int DRAWS_MAX = 32;

  private static final int SECOND_SAMPLE_FACTOR = 4;

  /** Draws a candidate; a contested one only if it finds no other. Empty: there are few or none. */
  Optional<Instance> draw() {
    List<Instance> all = fleet.instances();
    return draw(all::get, all.size(), Math.min(DRAWS_MAX, all.size()));
  }

  /** The same among {@code size} instances. */
  Optional<Instance> draw(IntFunction<Instance> instances, int size, int drawsMax) {
    Instance found = null;
    for (int draws = 0; draws < drawsMax; draws++) {
      Instance instance = instances.apply(chance.nextInt(size));
      if (allowed.test(instance)) {
        found = instance;
        if (!contested.test(instance)) {
          break;
        }
      }
    }
    return Optional.ofNullable(found);
  }

  Candidates uncontested() {
    return new Candidates(fleet, need, contested.negate().and(allowed), contested, chance);
  }

  Optional<Instance> first() {
    return Optional.ofNullable(fleet.indexed().first(Dimensions.of(need), allowed));
  }

  /** The candidate that has least left afterwards; among equals, the first. */
  Optional<Instance> fullest(Strategy.Scale scale) {
    return fullest(withRoom(), scale);
  }

  /**
   * The same among this many random candidates. A contested winner yields to that of a second
   * sample, which is larger, because rivals have most of the full instances.
   */
  Optional<Instance> fullestOf(int samples, Strategy.Scale scale) {
    Optional<Instance> winner =
        fullest(new Candidates(fleet, need, allowed, _ -> false, chance).sample(samples), scale);
    if (winner.filter(contested).isEmpty()) {
      return winner;
    }
    List<Instance> others =
        sample(SECOND_SAMPLE_FACTOR * samples).stream().filter(contested.negate()).toList();
    return fullest(others, scale).or(() -> winner);
  }

  /** A random candidate. */
  Optional<Instance> any() {
    return sample(1).stream().findFirst();
  }

  private Optional<Instance> fullest(Collection<Instance> instances, Strategy.Scale scale) {
    Instance fullest = null;
    long least = Long.MAX_VALUE;
    for (Instance instance : instances) {
      long left = scale.left(instance.free(), need);
      if (left < least && allowed.test(instance)) {
        least = left;
        fullest = instance;
      }
    }
    return Optional.ofNullable(fullest);
  }

  /** Distinct random candidates, by ID; fewer only if there are no more. */
  private Collection<Instance> sample(int count) {
    Set<Instance> sample = new TreeSet<>(Comparator.comparing(Instance::id));
    boolean arePlenty = true;
    while (arePlenty && sample.size() < count) {
      arePlenty = draw().filter(sample::add).isPresent();
    }
    List<Instance> rest = arePlenty ? new ArrayList<>() : withRoom();
    while (!rest.isEmpty() && sample.size() < count) {
      Collections.swap(rest, chance.nextInt(rest.size()), rest.size() - 1);
      Instance drawn = rest.removeLast();
      if (allowed.test(drawn)) {
        sample.add(drawn);
      }
    }
    return sample;
  }

  private List<Instance> withRoom() {
    return fleet.indexed().withRoom(Dimensions.of(need), fleet.instances().size());
  }
}
