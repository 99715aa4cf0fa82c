package dev.ordinal.manager.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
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
class RoomPlannerTest {
  private static final int SIZE = 16;
  private static final int PRECEDENCE = 4;

  @Test
  void theVictimsSufficeHaveTheLowestRankAndNoneCouldBeSpared() {
    for (int seed = 0; seed < 1_000; seed++) {
      Random random = new Random(seed);
      Facts facts =
          new Facts(
              IntStream.range(0, 5).mapToObj(id -> filled("i" + id, random)).toList(),
              Reservations.NONE);
      Need need = need(random, 10);
      int count = 1 + random.nextInt(5);
      RoomClaim claim =
          new RoomClaim(
              "new",
              rank(PRECEDENCE),
              need,
              new Rules("new", List.of(), false, List.of()),
              count,
              true,
              ImmutableMultiset.of(),
              new Means(Means.Reach.ALL, false));
      check(
          "seed " + seed,
          facts,
          claim,
          RoomPlanner.plan(claim, facts, _ -> true, new FailedSearches()));
    }
  }

  @Test
  void thousandsOfReservationsAreRenewedAndDroppedInSteps() {
    RoomClaim claim = smallTasks(5_000);
    Reservations due = Reservations.NONE;
    List<Occupancy> hosts = new ArrayList<>();
    for (int index = 0; index < claim.count(); index++) {
      String id = "i" + index;
      hosts.add(new Occupancy(filled(id, new Random(0)).empty(), List.of()));
      due =
          due.with(
              new Reservation(
                  id,
                  claim.owner(),
                  claim.entitlement(),
                  Reservation.Purpose.PREEMPTION,
                  new Moment(0),
                  new Moment(1_000),
                  claim.amount(1),
                  List.of(Slot.of(id, claim.need(), List.of())),
                  List.of()));
    }
    Facts facts = new Facts(hosts, due);
    assertThat(RoomPlanner.plan(claim, facts, _ -> true, new FailedSearches()).written())
        .hasSize(100);
    assertThat(RoomPlanner.plan(smallTasks(1), facts, _ -> true, new FailedSearches()).dropped())
        .hasSize(500);
  }

  @Test
  void failedSearchesOfManyInstancesAreRememberedLonger() {
    FailedSearches failed = new FailedSearches();
    RoomSearch.Mode mode = RoomSearch.Mode.WAIT;
    IntStream.rangeClosed(1, 100).forEach(count -> failed.add(smallTasks(count), mode, 15_000));
    assertThat(failed.has(smallTasks(1), mode, new Moment(5_000))).isTrue();
    assertThat(failed.has(smallTasks(1), mode, new Moment(10_000))).isFalse();
    failed.add(smallTasks(1), mode, 15_000);
    assertThat(failed.has(smallTasks(1), mode, new Moment(10_500))).isFalse();
  }

  private static RoomClaim smallTasks(int count) {
    return new RoomClaim(
        "new",
        rank(PRECEDENCE),
        new Need(1, 1, List.of(), List.of()),
        new Rules("new", List.of(), false, List.of()),
        count,
        false,
        ImmutableMultiset.of(),
        new Means(Means.Reach.ALL, false));
  }

  private static void check(String seed, Facts facts, RoomClaim claim, RoomPlan plan) {
    if (!fits(facts, claim, task -> task.entitlement().precedence() < PRECEDENCE)) {
      assertThat(plan).as(seed).isEqualTo(RoomPlan.NONE);
      return;
    }
    List<Occupant> victims = plan.victims();
    assertThat(plan.slots()).as(seed).hasSize(claim.count());
    assertThat(fits(facts, claim, victims::contains)).as(seed).isTrue();
    for (Occupant victim : victims) {
      assertThat(facts.gang(victim.unit())).as(seed).isSubsetOf(victims);
      assertThat(fits(facts, claim, task -> victim.entitlement().outranks(task.entitlement())))
          .as("%s: lower ranks would do", seed)
          .isFalse();
      assertThat(
              fits(
                  facts,
                  claim,
                  task -> victims.contains(task) && !task.unit().equals(victim.unit())))
          .as("%s: %s could be spared", seed, victim.id())
          .isFalse();
    }
  }

  private static boolean fits(Facts facts, RoomClaim claim, Predicate<Occupant> isGone) {
    long places = 0;
    for (Occupancy host : facts.instances()) {
      Resources used = VictimRule.sum(host.tasks().stream().filter(isGone.negate()));
      places +=
          Math.min(
              (SIZE - used.cpu()) / claim.need().cpu(),
              (SIZE - used.memory()) / claim.need().memory());
    }
    return places >= claim.count();
  }

  private static Occupancy filled(String id, Random random) {
    Instance instance =
        new Instance(
            id,
            true,
            new Instance.Agent(true, "1", "", 0),
            new Free(SIZE, SIZE, new TreeSet<>()),
            new TreeMap<>(),
            new TreeMap<>());
    List<Occupant> tasks = new ArrayList<>();
    for (int index = 0; index < 10; index++) {
      Need need = need(random, 8);
      int precedence = random.nextInt(PRECEDENCE + 1);
      Occupant.Kind kind = random.nextInt(3) == 0 ? Occupant.Kind.GANG : Occupant.Kind.TASK;
      String group = kind.name() + precedence;
      if (need.cpu() <= instance.free().cpu() && need.memory() <= instance.free().memory()) {
        instance = instance.with(need, group);
        tasks.add(
            new Occupant(
                id + "-" + index,
                kind,
                group,
                rank(precedence),
                Slot.of(id, need, List.of()),
                new Moment(index),
                0,
                null));
      }
    }
    return new Occupancy(instance, tasks);
  }

  private static Need need(Random random, int most) {
    return new Need(1 + random.nextInt(most), 1 + random.nextInt(most), List.of(), List.of());
  }

  private static Entitlement rank(int precedence) {
    return new Entitlement(precedence, 0, "default", "any");
  }

  /** A cluster without services and quotas. */
  private record Facts(List<Occupancy> instances, Reservations reservations)
      implements ClusterFacts {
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
    public Optional<Occupancy> instance(String id) {
      return instances.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    @Override
    public Resources usage(String share) {
      return Resources.NONE;
    }

    @Override
    public List<Occupant> gang(String group) {
      return instances.stream()
          .flatMap(each -> each.tasks().stream())
          .filter(task -> task.group().equals(group))
          .toList();
    }

    @Override
    public boolean isProtected(Occupant task) {
      return false;
    }

    @Override
    public boolean isHealthy(Occupant task) {
      return true;
    }

    @Override
    public long spareTasks(String group) {
      return 0;
    }
  }
}
