package dev.ordinal.engine.preemption.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares plans on random clusters with plain counting. */
class PreemptionPlannerTest {
  private static final int SIZE = 16;
  private static final int PRECEDENCE = 4;

  @Test
  void theVictimsSufficeHaveTheLowestRankAndNoneCouldBeSpared() {
    for (int seed = 0; seed < 1_000; seed++) {
      Random random = new Random(seed);
      Facts snapshot =
          new Facts(
              IntStream.range(0, 5).mapToObj(id -> filled("i" + id, random)).toList(),
              Reservations.NONE);
      Need need = need(random, 10);
      int count = 1 + random.nextInt(5);
      PendingTasks claim =
          new PendingTasks(
              "new",
              rank(PRECEDENCE),
              need,
              new Rules("new", List.of(), false, List.of()),
              count,
              true,
              ImmutableMultiset.of(),
              new PreemptionOptions(PreemptionOptions.Scope.ALL, false),
              PendingTasks.History.NONE,
              Overruns.NEVER);
      check(
          "seed " + seed,
          snapshot,
          claim,
          PreemptionPlanner.plan(claim, snapshot, _ -> true, new FailedSearches()));
    }
  }

  @Test
  void thousandsOfReservationsAreRenewedAndDroppedInSteps() {
    PendingTasks claim = smallTasks(2_000);
    Reservations due = Reservations.NONE;
    List<InstanceAllocations> hosts = new ArrayList<>();
    for (int index = 0; index < claim.count(); index++) {
      String id = "i" + index;
      hosts.add(new InstanceAllocations(empty(id), List.of()));
      due = due.with(reservation(id, claim, id, new Moment(1_000)));
    }
    Facts snapshot = new Facts(hosts, due);
    assertThat(PreemptionPlanner.plan(claim, snapshot, _ -> true, new FailedSearches()).written())
        .hasSize(100);
    assertThat(
            PreemptionPlanner.plan(smallTasks(1), snapshot, _ -> true, new FailedSearches())
                .dropped())
        .hasSize(500);
  }

  /** Owners that drop such a reservation take the same resources from each other in a loop. */
  @Test
  void aReservationIsKeptBehindAServiceThatCountsOnItsOwnStoppingTask() {
    PreemptionPlan plan = planBehindWebService("service:web");

    assertThat(plan.dropped()).isEmpty();
    assertThat(plan.changesNothing()).isTrue();
    assertThat(plan.slots()).hasSize(1);
  }

  @Test
  void aReservationIsDroppedIfTheServiceAheadOfItNeedsTheSameVictim() {
    assertThat(planBehindWebService("service:other").dropped())
        .extracting(Reservation::id)
        .containsExactly("second");
  }

  /**
   * Two stopping tasks fill an instance: a plain one, and one of {@code stoppingService}. The
   * service "web" has reserved one half. Plans for the job that has reserved the other half.
   */
  private static PreemptionPlan planBehindWebService(String stoppingService) {
    Need half = new Need(SIZE / 2, SIZE / 2, List.of(), List.of());
    Slot slot = Slot.of("i", half, List.of());
    InstanceAllocations host =
        new InstanceAllocations(
            empty("i").with(half, "job:old").with(half, stoppingService),
            List.of(
                stopping(Allocation.Kind.TASK, "job:old", slot),
                stopping(Allocation.Kind.SERVICE, stoppingService, slot)));
    PendingTasks service = tasks("service:web", PRECEDENCE + 1, half, 1);
    PendingTasks job = tasks("job:new", PRECEDENCE, half, 1);
    Moment expiry = Reservation.expiry(new Moment(0));
    Reservations both =
        Reservations.NONE
            .with(reservation("first", service, "i", expiry))
            .with(reservation("second", job, "i", expiry));
    return PreemptionPlanner.plan(
        job, new Facts(List.of(host), both), _ -> true, new FailedSearches());
  }

  private static Allocation stopping(Allocation.Kind kind, String group, Slot slot) {
    Moment start = new Moment(0);
    return new Allocation(
        group + "/1", kind, group, rank(0), slot, start, 0, start, Overruns.NEVER);
  }

  private static Reservation reservation(
      String id, PendingTasks claim, String instance, Moment expiry) {
    return new Reservation(
        id,
        claim.owner(),
        claim.entitlement(),
        Reservation.Purpose.PREEMPTION,
        new Moment(0),
        expiry,
        claim.amount(1),
        List.of(Slot.of(instance, claim.need(), List.of())),
        List.of(),
        null);
  }

  @Test
  void failedSearchesOfManyInstancesAreRememberedLonger() {
    FailedSearches failed = new FailedSearches();
    SearchSpace.Mode mode = SearchSpace.Mode.WAIT;
    IntStream.rangeClosed(1, 100).forEach(count -> failed.add(smallTasks(count), mode, 15_000));
    assertThat(failed.has(smallTasks(1), mode, new Moment(5_000))).isTrue();
    assertThat(failed.has(smallTasks(1), mode, new Moment(10_000))).isFalse();
    failed.add(smallTasks(1), mode, 15_000);
    assertThat(failed.has(smallTasks(1), mode, new Moment(10_500))).isFalse();
  }

  private static PendingTasks smallTasks(int count) {
    return tasks("new", PRECEDENCE, new Need(1, 1, List.of(), List.of()), count);
  }

  private static PendingTasks tasks(String owner, int precedence, Need need, int count) {
    return new PendingTasks(
        owner,
        rank(precedence),
        need,
        new Rules(owner, List.of(), false, List.of()),
        count,
        false,
        ImmutableMultiset.of(),
        new PreemptionOptions(PreemptionOptions.Scope.ALL, false),
        PendingTasks.History.NONE,
        Overruns.NEVER);
  }

  private static void check(String seed, Facts snapshot, PendingTasks claim, PreemptionPlan plan) {
    if (!fits(snapshot, claim, task -> task.entitlement().precedence() < PRECEDENCE)) {
      assertThat(plan.changesNothing()).as(seed).isTrue();
      return;
    }
    List<Allocation> victims = plan.victims();
    assertThat(plan.slots()).as(seed).hasSize(claim.count());
    assertThat(fits(snapshot, claim, victims::contains)).as(seed).isTrue();
    for (Allocation victim : victims) {
      assertThat(snapshot.gang(victim.unit())).as(seed).isSubsetOf(victims);
      assertThat(fits(snapshot, claim, task -> victim.entitlement().outranks(task.entitlement())))
          .as("%s: lower ranks would do", seed)
          .isFalse();
      assertThat(
              fits(
                  snapshot,
                  claim,
                  task -> victims.contains(task) && !task.unit().equals(victim.unit())))
          .as("%s: %s could be spared", seed, victim.id())
          .isFalse();
    }
  }

  private static boolean fits(Facts snapshot, PendingTasks claim, Predicate<Allocation> isGone) {
    long places = 0;
    for (InstanceAllocations host : snapshot.instances()) {
      Resources used = Allocation.sum(host.tasks().stream().filter(isGone.negate()));
      places +=
          Math.min(
              (SIZE - used.cpu()) / claim.need().cpu(),
              (SIZE - used.memory()) / claim.need().memory());
    }
    return places >= claim.count();
  }

  private static Instance empty(String id) {
    return new Instance(
        id,
        true,
        new Instance.Agent(true, "1", "", 0),
        new Free(SIZE, SIZE, new TreeSet<>()),
        new TreeMap<>(),
        new TreeMap<>());
  }

  private static InstanceAllocations filled(String id, Random random) {
    Instance instance = empty(id);
    List<Allocation> tasks = new ArrayList<>();
    for (int index = 0; index < 10; index++) {
      Need need = need(random, 8);
      int precedence = random.nextInt(PRECEDENCE + 1);
      Allocation.Kind kind = random.nextInt(3) == 0 ? Allocation.Kind.GANG : Allocation.Kind.TASK;
      String group = kind.name() + precedence;
      if (need.cpu() <= instance.free().cpu() && need.memory() <= instance.free().memory()) {
        instance = instance.with(need, group);
        tasks.add(
            new Allocation(
                id + "-" + index,
                kind,
                group,
                rank(precedence),
                Slot.of(id, need, List.of()),
                new Moment(index),
                0,
                null,
                Overruns.NEVER));
      }
    }
    return new InstanceAllocations(instance, tasks);
  }

  private static Need need(Random random, int most) {
    return new Need(1 + random.nextInt(most), 1 + random.nextInt(most), List.of(), List.of());
  }

  private static Entitlement rank(int precedence) {
    return new Entitlement(precedence, 0, "default", "any");
  }

  /** A cluster without services and quotas. */
  private record Facts(List<InstanceAllocations> instances, Reservations reservations)
      implements ClusterSnapshot {
    @Override
    public Optional<Restart> restart(Allocation task) {
      return Optional.empty();
    }

    @Override
    public Moment now() {
      return new Moment(100);
    }

    @Override
    public long order() {
      return 1;
    }

    @Override
    public SharingPolicy policy() {
      return SharingPolicy.DEFAULT;
    }

    @Override
    public Optional<InstanceAllocations> instance(String id) {
      return instances.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    @Override
    public Resources usage(String share) {
      return Resources.NONE;
    }

    @Override
    public List<Allocation> gang(String group) {
      return instances.stream()
          .flatMap(each -> each.tasks().stream())
          .filter(task -> task.group().equals(group))
          .toList();
    }

    @Override
    public boolean isProtected(Allocation task) {
      return false;
    }

    @Override
    public boolean isHealthy(Allocation task) {
      return true;
    }

    @Override
    public boolean yieldsToGuarantees(String group) {
      return false;
    }

    @Override
    public long spareTasks(String group) {
      return 0;
    }
  }
}
