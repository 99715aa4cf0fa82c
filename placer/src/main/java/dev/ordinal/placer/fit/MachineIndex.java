package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Gauge;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Strategy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The eligible machines of a fleet, in the order of a strategy. A change only marks a machine,
 * which is measured again before the next search. So an index that is rarely searched costs little.
 */
public final class MachineIndex {
  private static final Comparator<Part> LEAST_USED_FIRST =
      Comparator.<Part>comparingLong(part -> part.allocations).thenComparing(part -> part.value);

  final IndexSpec spec;

  /** Whether it was needed since the last sweep. */
  boolean isUsed = true;

  private final Pools pools;
  private final Sight sight;
  private final Map<Machine, Node> nodes = new LinkedHashMap<>();
  private final Map<String, Part> parts = new HashMap<>();
  private final NavigableSet<Part> byUse = new TreeSet<>(LEAST_USED_FIRST);
  private final List<Node> stale = new ArrayList<>();

  /** The machines with one value of the label. */
  private static final class Part {
    final String value;
    final Treap machines = new Treap();
    long allocations;

    Part(String value) {
      this.value = value;
    }
  }

  MachineIndex(IndexSpec spec, Pools pools) {
    this.spec = spec;
    this.pools = pools;
    this.sight = Sight.of(spec.view());
    pools.count(Pools.INDEX_BYTES);
  }

  /** Adds {@code machine} if it is eligible. */
  void offer(Machine machine) {
    if (spec.eligible().admits(machine) && machine.valueOf(spec.label()) != null) {
      Node node = new Node(this, machine, spec.width(), pools.random.nextLong());
      nodes.put(machine, node);
      machine.nodes.add(node);
      node.touch();
      pools.count(spec.nodeBytes());
    }
  }

  /** The machine has left the fleet. */
  void remove(Node node) {
    nodes.remove(node.machine);
    node.isRemoved = true;
    node.touch();
    pools.count(-spec.nodeBytes());
  }

  void discard() {
    nodes.forEach((machine, node) -> machine.nodes.remove(node));
    pools.count(-Pools.INDEX_BYTES - nodes.size() * spec.nodeBytes());
  }

  void markStale(Node node) {
    stale.add(node);
  }

  /** Keeps it through the next sweep. */
  public void keep() {
    isUsed = true;
  }

  /** Whether its measures correspond to the thresholds of {@code needs}. */
  public boolean serves(Needs needs) {
    return spec.dimensions().equals(needs.size().names()) && spec.gauges().equals(needs.gauges());
  }

  int size() {
    return nodes.size();
  }

  /** The values of the label, in the order in which a search tries them. */
  List<String> values() {
    refresh();
    return partsInOrder().stream().map(part -> part.value).toList();
  }

  private NavigableSet<Part> partsInOrder() {
    return spec.strategy().kind() == Strategy.Kind.PACK ? byUse.reversed() : byUse;
  }

  /**
   * The best machine that reaches {@code thresholds} and is accepted. {@code accepts} must leave
   * the pools as it found them.
   *
   * @param only the value of the label that the machine must have; null: any but those in {@code
   *     taken}
   */
  @Nullable Machine first(
      long[] thresholds, @Nullable String only, Set<Object> taken, Predicate<Machine> accepts) {
    refresh();
    double from =
        spec.strategy().kind() == Strategy.Kind.RANDOM
            ? (double) pools.random.nextLong()
            : Double.NEGATIVE_INFINITY;
    if (only != null || spec.label().isEmpty()) {
      Part part = parts.get(Objects.toString(only, ""));
      return part == null ? null : part.machines.first(thresholds, from, accepts);
    }
    for (Part part : partsInOrder()) {
      Machine found =
          taken.contains(part.value) ? null : part.machines.first(thresholds, from, accepts);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Up to {@code count} of the best machines that reach {@code thresholds}. */
  Set<Machine> best(long[] thresholds, int count) {
    Set<Machine> found = new LinkedHashSet<>();
    Machine _ =
        first(
            thresholds,
            null,
            Collections.emptySet(),
            each -> found.add(each) && found.size() >= count);
    return found;
  }

  /** Returns a test of whether thresholds might now be reached on one of {@code machines}. */
  public Predicate<long[]> mightFitOn(List<Machine> machines) {
    refresh();
    long[] greatest = new long[spec.width()];
    Arrays.fill(greatest, -1);
    for (Machine machine : machines) {
      Node node = nodes.get(machine);
      for (int i = 0; node != null && node.isInTree && i < greatest.length; i++) {
        greatest[i] = Math.max(greatest[i], node.measures[i]);
      }
    }
    return thresholds -> Treap.reaches(greatest, thresholds);
  }

  /** The indexes that have {@code machine}. */
  public static List<MachineIndex> of(Machine machine) {
    return machine.nodes.stream().map(node -> node.index).toList();
  }

  void refresh() {
    for (int i = 0; i < stale.size(); i++) {
      refresh(stale.get(i));
    }
    stale.clear();
  }

  private void refresh(Node node) {
    String label = spec.label();
    Part part =
        parts.computeIfAbsent(
            label.isEmpty() ? "" : String.valueOf(node.machine.valueOf(label)), Part::new);
    boolean isUsable = !node.isRemoved && node.machine.stock.isUsable(sight);
    boolean hasRisen = isUsable && measure(node);
    double rank = isUsable ? rank(node) : 0;
    if (node.isInTree && (!isUsable || rank != node.rank)) {
      part.machines.remove(node);
      node.isInTree = false;
    }
    if (isUsable && !node.isInTree) {
      node.rank = rank;
      part.machines.add(node);
    } else if (hasRisen) {
      part.machines.raise(node);
    }
    node.isInTree = isUsable;
    node.isStale = false;
    if (!label.isEmpty()) {
      byUse.remove(part);
      part.allocations -= node.allocations;
      node.allocations = node.isInTree ? node.machine.stock.allocations() : 0;
      part.allocations += node.allocations;
      if (part.machines.isEmpty()) {
        parts.remove(part.value);
      } else {
        byUse.add(part);
      }
    }
  }

  /** Returns whether a measure has risen. */
  private boolean measure(Node node) {
    boolean hasRisen = false;
    int dimensions = spec.dimensions().size();
    for (int i = 0; i < node.measures.length - 1; i++) {
      long measure =
          i < dimensions
              ? node.machine.stock.available(spec.dimensions().get(i), sight)
              : measure(spec.gauges().get(i - dimensions), node.machine);
      hasRisen |= measure > node.measures[1 + i];
      node.measures[1 + i] = measure;
    }
    return hasRisen;
  }

  private long measure(Gauge gauge, Machine machine) {
    return gauge.isName()
        ? freeNames(gauge, machine)
        : offer(gauge, pools.devices(gauge.candidates(), machine));
  }

  private double rank(Node node) {
    Stock stock = node.machine.stock;
    String dimension = spec.strategy().dimension();
    return switch (spec.strategy().kind()) {
      case RANDOM -> (double) node.lot;
      case PACK -> dimension.isEmpty() ? stock.freeShare() : (double) stock.free(dimension);
      case SPREAD ->
          dimension.isEmpty()
              ? -stock.freeShare() - freeDevices(node.machine)
              : (double) -stock.free(dimension);
    };
  }

  /** A reservation is soonest free where the devices are emptiest too. */
  private double freeDevices(Machine machine) {
    return spec.view() != View.RESERVABLE
        ? 0
        : spec.gauges().stream()
            .filter(gauge -> !gauge.isName())
            .mapToDouble(gauge -> meanFreeShare(pools.devices(gauge.candidates(), machine)))
            .sum();
  }

  private static double meanFreeShare(List<Stock> devices) {
    return devices.stream().mapToDouble(Stock::freeShare).average().orElse(0);
  }

  /** What each of the gauge's best devices offers; -1 if too few are usable. */
  private long offer(Gauge gauge, List<Stock> devices) {
    if (devices.size() < gauge.count()) {
      return -1;
    }
    long[] offers = new long[devices.size()];
    for (int i = 0; i < offers.length; i++) {
      Stock device = devices.get(i);
      offers[i] = device.isUsable(sight) ? device.available(gauge.dimension(), sight) : -1;
    }
    Arrays.sort(offers);
    return offers[offers.length - gauge.count()];
  }

  private int freeNames(Gauge gauge, Machine machine) {
    int free = 0;
    for (int i = 0; free < gauge.count() && i < gauge.candidates().size(); i++) {
      Key name = gauge.candidates().get(i).on(machine);
      Stock stock = name == null ? null : pools.find(name);
      free += name != null && (stock == null || stock.offersName(sight)) ? 1 : 0;
    }
    return free;
  }
}
