package dev.ordinal.engine.capacity;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Packs the waiting work of a cluster by first fit, in the order of rank: onto the instances that
 * are in use, the idle machines of pools, those that are booting, and at last onto new ones.
 */
public final class DemandPacking {
  private final ClusterDemand demand;

  /** By provider, in the order in which they are asked. */
  private final Map<String, PoolSupply> supplies = new LinkedHashMap<>();

  private final List<Instance> bins = new ArrayList<>();

  /** The providers of the bins that have not joined yet, by their IDs. */
  private final Map<String, String> unborn = new HashMap<>();

  /** Bins only fill up, so a shape need not try those before this index again. */
  private final Map<Shape, Integer> firstOpen = new HashMap<>();

  private final Map<String, Resources> charged = new HashMap<>();
  private final Set<String> used = new HashSet<>();

  /** By provider and owner. */
  private final Table<String, String, Integer> expected = TreeBasedTable.create();

  /** By shape, why each provider creates no machine for it. */
  private final Map<Shape, Map<String, String>> refusals = new LinkedHashMap<>();

  private final Map<String, Shape> refused = new HashMap<>();

  /** What the {@code stuck} owners have reserved counts as taken. */
  private DemandPacking(ClusterDemand demand, List<PoolView> pools, Set<String> stuck, Moment now) {
    this.demand = demand;
    pools.stream()
        .sorted(Comparator.comparing(pool -> pool.isHeldBack(now)))
        .forEach(pool -> supplies.put(pool.provider(), new PoolSupply(pool, now)));
    addBins(stuck);
    demand.waiting().stream()
        .filter(each ->
            !each.isHeld() && !demand.policy().isPaused(each.shape().entitlement().scheduler()))
        .sorted(Comparator.comparingInt(each -> -each.shape().entitlement().precedence()))
        .forEach(this::pack);
  }

  /** Packs the work. Of the pools that suit it, it takes the first that is not failing. */
  public static DemandPacking of(ClusterDemand demand, List<PoolView> pools, Moment now) {
    DemandPacking first = new DemandPacking(demand, pools, Set.of(), now);
    Set<String> stuck = first.refused.keySet();
    // Work that gets no machine keeps what it has reserved, so other work cannot count on that.
    return demand.reservations().all().stream().anyMatch(each -> stuck.contains(each.owner()))
        ? new DemandPacking(demand, pools, stuck, now)
        : first;
  }

  private void addBins(Set<String> stuck) {
    Map<String, Member> members = new HashMap<>();
    List<Instance> booting = new ArrayList<>();
    for (PoolSupply supply : supplies.values()) {
      for (Member member : supply.view().members()) {
        if (member.isIn(PoolMachine.Phase.BOOTING)) {
          booting.add(supply.fresh(member.machine().name()));
          unborn.put(member.machine().name(), supply.view().provider());
        } else if (member.machine().instance() != null) {
          members.put(member.machine().instance(), member);
        }
      }
    }
    List<Instance> idle = new ArrayList<>();
    for (Instance instance : demand.instances()) {
      Member member = members.get(instance.id());
      Instance left =
          stuck.isEmpty()
              ? instance
              : demand.reservations().leftFor(instance, held -> !stuck.contains(held.owner()));
      if (member == null) {
        bins.add(left);
      } else {
        PoolSupply supply = supply(member.machine().provider());
        supply.sample(member, instance);
        (member.seen().isInUse() ? bins : idle).add(supply.expected(member, left));
      }
    }
    bins.addAll(idle);
    bins.addAll(booting);
  }

  PoolSupply supply(String provider) {
    return Objects.requireNonNull(supplies.get(provider), provider);
  }

  /** Only the tasks that get a place count towards their ceiling. */
  private void pack(UnmetDemand.Tasks tasks) {
    Shape shape = tasks.shape();
    Resources before = charged.computeIfAbsent(shape.share(), demand.usage());
    long allowed =
        Math.min(
            Math.ceilDiv(tasks.count(), shape.together()),
            demand.policy().quota(shape.share()).roomFor(before, shape.amount()));
    int started = 0;
    while (started < allowed && !refusals.containsKey(shape)) {
      List<Integer> places = shape.together() == 1 ? placeOne(shape) : placeGang(shape);
      if (places.isEmpty()) {
        refuse(shape);
      } else {
        places.forEach(index -> fill(index, tasks));
        started++;
      }
    }
    if (started < allowed) {
      refused.put(tasks.owner(), shape);
    }
    charged.put(shape.share(), before.plus(shape.amount().times(started)));
  }

  private List<Integer> placeOne(Shape shape) {
    int index = firstOpen.getOrDefault(shape, 0);
    while (index < bins.size() && !shape.fits(bins.get(index))) {
      index++;
    }
    firstOpen.put(shape, index);
    if (index < bins.size()) {
      return List.of(index);
    }
    for (PoolSupply supply : supplies.values()) {
      List<Instance> next = supply.further(1);
      if (supply.objection(shape).isEmpty() && !next.isEmpty()) {
        add(supply, next.getFirst());
        return List.of(index);
      }
    }
    return List.of();
  }

  /** A gang gets machines only if they let all its tasks start. */
  private List<Integer> placeGang(Shape shape) {
    List<String> places = shape.gang().firstFit(bins);
    for (PoolSupply supply : supplies.values()) {
      if (places.isEmpty() && supply.objection(shape).isEmpty()) {
        List<Instance> further = supply.further(shape.together());
        places = shape.gang().firstFit(Stream.concat(bins.stream(), further.stream()).toList());
        Set<String> needed = new HashSet<>(places);
        further.stream()
            .filter(each -> needed.contains(each.id()))
            .forEach(each -> add(supply, each));
      }
    }
    List<String> ids = bins.stream().map(Instance::id).toList();
    return places.stream().map(ids::indexOf).toList();
  }

  private void add(PoolSupply supply, Instance fresh) {
    supply.take();
    bins.add(fresh);
    unborn.put(fresh.id(), supply.view().provider());
  }

  private void fill(int index, UnmetDemand.Tasks tasks) {
    Instance bin = bins.get(index);
    bins.set(index, bin.with(tasks.shape().need(), tasks.shape().rules().group()));
    used.add(bin.id());
    String provider = unborn.get(bin.id());
    if (provider != null) {
      expected.row(provider).merge(tasks.owner(), 1, Integer::sum);
    }
  }

  private void refuse(Shape shape) {
    Map<String, String> why = new LinkedHashMap<>();
    supplies.forEach((provider, supply) ->
        why.put(
            provider,
            supply
                .objection(shape)
                .orElse(
                    "it may have at most "
                        + Phrases.count(supply.view().pool().max(), "machine"))));
    refusals.put(shape, why);
  }

  /** Returns whether waiting work is going to use a machine. */
  boolean needs(PoolMachine machine) {
    return used.contains(machine.instance() == null ? machine.name() : machine.instance());
  }

  /** Returns how many tasks wait for machines of a provider that have not joined yet. */
  int tasksFor(String provider) {
    return expected.row(provider).values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns the providers for whose new machines the work of an owner waits. */
  public List<String> awaitedBy(String owner) {
    return List.copyOf(expected.column(owner).keySet());
  }

  /** Returns by provider why it creates no machine for work of an owner that needs one. */
  public Map<String, String> refusalsOf(String owner) {
    return Optional.ofNullable(refused.get(owner))
        .map(refusals::get)
        .orElse(Collections.emptyMap());
  }

  /** Returns the different reasons for which a provider creates no machine for waiting work. */
  Stream<String> refusalsBy(String provider) {
    return refusals.values().stream()
        .flatMap(each -> Stream.ofNullable(each.get(provider)))
        .distinct();
  }
}
