package dev.ordinal.placer.model;

import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Strategy;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pools, and what rows hold of them. It adds up the use of a pool anew for each question. */
record Cluster(SortedMap<String, Pool> pools, List<Hold> holds) {
  private static final String MACHINES = "node/";

  record Pool(Map<String, Long> capacity, Map<String, String> labels, boolean isClosed) {}

  /** Without amounts, it is a name. */
  record Hold(String row, String pool, Map<String, Long> amounts) {}

  /** Where a job runs, and what it takes besides that machine. */
  record Seat(String machine, List<String> others) {}

  static Cluster of(SortedMap<String, KeyState> rows) {
    SortedMap<String, Pool> pools = new TreeMap<>();
    List<Hold> holds = new ArrayList<>();
    rows.forEach((key, state) -> {
      if (state instanceof KeyState.Pool(ResourcePool pool) && !pool.status().isName()) {
        Map<String, Long> capacity = pool.capacity().byName();
        pools.put(key, new Pool(capacity, pool.labels().byName(), pool.isClosed()));
      }
      for (Allocation each : state.allocations()) {
        holds.add(new Hold(key, each.pool().toString(), each.amounts().byName()));
      }
    });
    return new Cluster(pools, holds);
  }

  static String nameOf(String machine) {
    return machine.substring(MACHINES.length());
  }

  Cluster without(Predicate<String> rows) {
    return new Cluster(pools, holds.stream().filter(hold -> !rows.test(hold.row)).toList());
  }

  Cluster with(List<Hold> more) {
    return new Cluster(pools, Stream.concat(holds.stream(), more.stream()).toList());
  }

  /** Without allocations, and with each pool closed or open as {@code closes} says. */
  Cluster emptied(Predicate<String> closes) {
    SortedMap<String, Pool> changed = new TreeMap<>(pools);
    changed.replaceAll((key, pool) -> new Pool(pool.capacity, pool.labels, closes.test(key)));
    return new Cluster(changed, List.of());
  }

  Pool pool(String key) {
    return Objects.requireNonNull(pools.get(key), key);
  }

  List<String> machines() {
    return pools.keySet().stream().filter(key -> key.startsWith(MACHINES)).toList();
  }

  long allocations(String pool) {
    return holds.stream().filter(hold -> hold.pool.equals(pool)).count();
  }

  long free(String pool, String dimension) {
    long free = pool(pool).capacity.getOrDefault(dimension, 0L);
    for (Hold hold : holds) {
      free -= hold.pool.equals(pool) ? hold.amounts.getOrDefault(dimension, 0L) : 0;
    }
    return free;
  }

  private boolean offers(String key, Map<String, Long> amounts) {
    Pool pool = pools.get(key);
    if (amounts.isEmpty()) {
      return pool == null && allocations(key) == 0;
    }
    return pool != null
        && !pool.isClosed
        && amounts.entrySet().stream()
            .allMatch(each -> free(key, each.getKey()) >= each.getValue());
  }

  /** Whether there is any way to seat all jobs of {@code order}. */
  boolean fits(Order order) {
    return fits(order, List.of());
  }

  private boolean fits(Order order, List<String> chosen) {
    if (chosen.size() == order.jobs().size()) {
      return true;
    }
    Job job = order.jobs().get(chosen.size());
    for (String machine : machines()) {
      List<String> more = Stream.concat(chosen.stream(), Stream.of(machine)).toList();
      if (respects(order.affinity(), more)
          && seats(job, machine).stream().anyMatch(seat -> seating(job, seat).fits(order, more))) {
        return true;
      }
    }
    return false;
  }

  boolean respects(Affinity affinity, List<String> machines) {
    String label = affinity.label();
    List<String> values =
        machines.stream()
            .map(each -> label.isEmpty() ? each : pool(each).labels.getOrDefault(label, ""))
            .toList();
    long different = values.stream().distinct().count();
    return switch (affinity.kind()) {
      case NONE -> true;
      case TOGETHER -> !values.contains("") && different == 1;
      case APART -> !values.contains("") && different == machines.size();
    };
  }

  /** All the ways in which {@code job} fits on {@code machine}. */
  List<Seat> seats(Job job, String machine) {
    if (!job.allows(machine, pool(machine).labels) || !offers(machine, job.size())) {
      return List.of();
    }
    List<List<String>> ways = List.of(List.of());
    for (Job.Want want : job.wants()) {
      List<String> free =
          candidates(want, machine).filter(each -> offers(each, want.amounts())).toList();
      for (int i = 0; i < want.count(); i++) {
        ways = ways.stream().flatMap(way -> extended(way, free)).toList();
      }
    }
    return ways.stream().map(way -> new Seat(machine, way)).toList();
  }

  private static Stream<List<String>> extended(List<String> way, List<String> candidates) {
    return candidates.stream()
        .filter(each -> !way.contains(each))
        .map(each -> Stream.concat(way.stream(), Stream.of(each)).toList());
  }

  private Stream<String> candidates(Job.Want want, String machine) {
    String zone = pool(machine).labels.get("zone");
    return want.candidates().stream()
        .filter(each -> zone != null || !each.contains("{label:zone}"))
        .map(each -> each.replace("{name}", nameOf(machine)).replace("{label:zone}", "" + zone))
        .flatMap(each ->
            each.endsWith("/")
                ? pools.keySet().stream().filter(key -> key.startsWith(each))
                : Stream.of(each));
  }

  Cluster seating(Job job, Seat seat) {
    List<Hold> more = new ArrayList<>(List.of(new Hold(job.key(), seat.machine, job.size())));
    Iterator<String> others = seat.others.iterator();
    for (Job.Want want : job.wants()) {
      for (int i = 0; i < want.count(); i++) {
        more.add(new Hold(job.key(), others.next(), want.amounts()));
      }
    }
    return with(more);
  }

  /** The machines that {@code job} may choose by its preferences and its strategy. */
  List<String> best(Job job) {
    List<String> fitting = machines().stream().filter(each -> !seats(job, each).isEmpty()).toList();
    Optional<String> preferred =
        job.choice().preferred().stream().filter(fitting::contains).findFirst();
    if (preferred.isPresent()) {
      return List.of(preferred.orElseThrow());
    }
    Strategy strategy = job.choice().strategy();
    return least(fitting, each -> peersAllocations(job, each)).stream()
        .collect(Collectors.groupingBy(each -> valueOf(each, strategy.over())))
        .values()
        .stream()
        .flatMap(peers -> least(peers, each -> rank(strategy, each)).stream())
        .toList();
  }

  private String valueOf(String machine, String label) {
    return pool(machine).labels.getOrDefault(label, "");
  }

  /** Of the open, allowed machines with the same value of the label over which it spreads. */
  private long peersAllocations(Job job, String machine) {
    String over = job.choice().strategy().over();
    return machines().stream()
        .filter(each -> !pool(each).isClosed && job.allows(each, pool(each).labels))
        .filter(each -> valueOf(each, over).equals(valueOf(machine, over)))
        .mapToLong(this::allocations)
        .sum();
  }

  private double rank(Strategy strategy, String machine) {
    double free =
        strategy.dimension().isEmpty()
            ? pool(machine).capacity.entrySet().stream()
                .mapToDouble(
                    all -> (double) free(machine, all.getKey()) / Math.max(1, all.getValue()))
                .average()
                .orElse(0)
            : (double) free(machine, strategy.dimension());
    return switch (strategy.kind()) {
      case RANDOM -> 0;
      case PACK -> free;
      case SPREAD -> -free;
    };
  }

  private static List<String> least(List<String> all, ToDoubleFunction<String> measure) {
    double least = all.stream().mapToDouble(measure).min().orElse(0);
    return all.stream().filter(each -> measure.applyAsDouble(each) < least + 1e-9).toList();
  }
}
