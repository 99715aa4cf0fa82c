package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.chain.GangChoice.Offer;
import dev.ordinal.scheduler.query.InstanceQuery;
import dev.ordinal.scheduler.query.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the capacity for equal tasks that start together. */
@Internal
public record Gang(Need need, Rules rules, int count) {
  /**
   * A topology domain has the instances with one value of the gang's attribute, as far as they have
   * capacity. Without such an attribute, the cluster is one domain.
   */
  public record Domain(String value, List<Offer> offers) {
    public Domain {
      offers = List.copyOf(offers);
    }

    int tasks() {
      return offers.stream().mapToInt(Offer::tasks).sum();
    }

    Stream<Instance> instances() {
      return offers.stream().map(Offer::instance);
    }

    /** Returns whether it has capacity for one task for each of these instance IDs. */
    boolean holds(List<String> places) {
      Map<String, Integer> left = new HashMap<>();
      offers.forEach(each -> left.put(each.instance().id(), each.tasks()));
      places.forEach(id -> left.merge(id, -1, Integer::sum));
      return left.values().stream().allMatch(tasks -> tasks >= 0);
    }
  }

  /**
   * Shows how far a gang gets in the domain with the most capacity.
   *
   * @param instances all, with the {@code placeable} tasks
   * @param rules these keep the next task in that domain
   */
  public record Shortfall(int placeable, List<Instance> instances, Rules rules) {}

  /** Returns the domains that have capacity for all tasks, that with the least capacity first. */
  public List<Domain> fitting(List<Instance> instances) {
    return domains(instances)
        .filter(each -> each.tasks() >= count)
        .sorted(Comparator.comparingInt(Domain::tasks))
        .toList();
  }

  /** Returns whether there is such a domain. It examines no more instances than it must. */
  public boolean fitsAmong(List<Instance> instances) {
    return placeable(instances) == count;
  }

  /** Returns how many tasks the domain with the most capacity takes, at most {@code count}. */
  public int placeable(List<Instance> instances) {
    Map<String, Long> tasks = new HashMap<>();
    long most = 0;
    for (Instance instance : instances) {
      String value = domainOf(instance);
      if (value != null && fits(instance)) {
        most = Math.max(most, tasks.merge(value, capacity(instance), Long::sum));
      }
      if (most >= count) {
        return count;
      }
    }
    return (int) most;
  }

  /** Returns the instance ID of each task in the first domain that has capacity, or none. */
  @Internal
  public List<String> firstFit(List<Instance> instances) {
    return fitting(instances).stream()
        .flatMap(domain -> domain.offers().stream())
        .flatMap(offer -> Collections.nCopies(offer.tasks(), offer.instance().id()).stream())
        .limit(count)
        .toList();
  }

  /** Returns whether the gang can start with one task for each of these instance IDs. */
  public boolean fitsOn(List<String> places, Fleet fleet) {
    List<Instance> hosts =
        places.stream().distinct().flatMap(id -> fleet.instance(id).stream()).toList();
    return places.size() == count && domains(hosts).anyMatch(each -> each.holds(places));
  }

  /**
   * Explains a gang that got no place. If it has capacity, its choice has declined, and nothing is
   * placed.
   */
  public Shortfall shortfall(List<Instance> instances) {
    Domain best = domains(instances).max(Comparator.comparingInt(Domain::tasks)).orElse(null);
    if (best == null || best.tasks() >= count) {
      return new Shortfall(0, instances, within(null));
    }
    Map<String, Instance> filled = new HashMap<>();
    best.offers()
        .forEach(each ->
            filled.put(
                each.instance().id(),
                filling(each.instance()).skip(each.tasks()).findFirst().orElseThrow()));
    return new Shortfall(
        best.tasks(),
        instances.stream().map(each -> filled.getOrDefault(each.id(), each)).toList(),
        within(best.value()));
  }

  private Rules within(@Nullable String value) {
    return rules.sameAttribute() == null
        ? rules
        : rules.and(new InDomain(rules.sameAttribute(), value));
  }

  /** A constraint that explains itself. Without a value, any will do. */
  private record InDomain(String attribute, @Nullable String value) implements InstanceQuery {
    @Override
    public boolean matches(Subject instance) {
      String own = instance.attribute(attribute);
      return own != null && (value == null || value.equals(own));
    }

    @Override
    public boolean looksAtTasks() {
      return false;
    }

    @Override
    public String toString() {
      return value == null
          ? "the tasks need the attribute " + attribute
          : "the tasks need the same %s, and none has more room than '%s'"
              .formatted(attribute, value);
    }
  }

  /** Returns the value of the instance's domain; null: it is in none. */
  @Nullable String domainOf(Instance instance) {
    return rules.sameAttribute() == null ? "" : instance.attribute(rules.sameAttribute());
  }

  private Stream<Domain> domains(List<Instance> instances) {
    SortedMap<String, List<Offer>> offers = new TreeMap<>();
    for (Instance instance : instances) {
      String value = domainOf(instance);
      if (value != null && fits(instance)) {
        offers
            .computeIfAbsent(value, _ -> new ArrayList<>())
            .add(new Offer(instance, (int) capacity(instance)));
      }
    }
    return offers.entrySet().stream().map(each -> new Domain(each.getKey(), each.getValue()));
  }

  private boolean fits(Instance instance) {
    return Planner.obstacle(instance, need, rules) == null;
  }

  /** Returns the instance with 0, 1, 2 and more tasks. */
  private Stream<Instance> filling(Instance instance) {
    return Stream.iterate(instance, left -> left.with(need, rules.group()));
  }

  /** One task is known to fit. Dividing is much faster than placing one task after the other. */
  private long capacity(Instance instance) {
    if (rules.distinctInstance()
        || !need.ports().isEmpty()
        || instance.agent().intake() == Instance.Intake.ONE) {
      return 1;
    } else if (rules.queriesLookAtTasks()) {
      return filling(instance).limit(count).takeWhile(this::fits).count();
    }
    Free free = instance.free();
    long gpus = 0;
    for (Gpu device : free.devices()) {
      gpus += times(device.freeMilli(), need.gpu().milli());
    }
    return Math.min(
        times(gpus, need.gpus()),
        Math.min(times(free.cpu(), need.cpu()), times(free.memory(), need.memory())));
  }

  private long times(long free, long needed) {
    return needed == 0 ? count : Math.min(count, free / needed);
  }
}
