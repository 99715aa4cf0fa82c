package dev.ordinal.placer.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.placer.Commit;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.rig.Wish;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the commits of one round. It goes through the calls in the promised order, and charges
 * what each of them gets. What a round frees counts only from the next round on.
 */
final class RoundCheck {
  private final List<Order> orders;

  /** The demands of the rows that the round writes. */
  private final Map<String, List<Demand>> written = new LinkedHashMap<>();

  /** The reservations that it deletes or replaces. */
  private final Set<String> deleted = new HashSet<>();

  private final Cluster before;

  /** With the placements so far. */
  private Cluster cluster;

  /** The reservations that the calls so far get in this round. */
  private final List<Cluster.Hold> claimed = new ArrayList<>();

  /** {@code orders}: those without an answer, in the promised order. */
  RoundCheck(Cluster cluster, List<Order> orders, List<Commit> commits) {
    this.before = cluster;
    this.cluster = cluster;
    this.orders = orders;
    commits.stream()
        .filter(commit -> commit.command() instanceof Command.Submit)
        .flatMap(commit -> commit.transaction().groups().stream())
        .flatMap(group -> group.alternatives().getFirst().operations().stream())
        .forEach(this::note);
  }

  private void note(Operation operation) {
    List<Demand> demands = operation.demands();
    if (demands == null) {
      deleted.add(operation.key().toString());
    } else {
      assertThat(written.put(operation.key().toString(), demands)).isNull();
    }
  }

  /** {@code isEnding}: whether a call is about to get another answer than PLACED. */
  void run(Predicate<Order> isEnding) {
    for (Order order : orders) {
      if (rowOf(order.jobs().getFirst()) != null) {
        checkPlacement(order);
      } else if (!isEnding.test(order) && deleted.stream().noneMatch(order::reservesWith)) {
        Cluster free = cluster.without(row -> yieldsTo(order, row) && isKept(row)).with(claimed);
        if (free.fits(order)) {
          throw new AssertionError("passed over: %s, which fits in %s".formatted(order, free));
        }
      }
      for (Job job : order.jobs()) {
        noteClaim(Wish.RESERVATIONS + job.key());
      }
    }
    assertThat(written).as("rows that no call has asked for").isEmpty();
  }

  private boolean isKept(String row) {
    return !deleted.contains(row);
  }

  private void noteClaim(String row) {
    for (Demand demand : Objects.requireNonNullElse(written.remove(row), List.<Demand>of())) {
      claimed.add(new Cluster.Hold(row, poolOf(demand), demand.amounts().byName()));
    }
  }

  /** Whether {@code row} is a reservation of the call itself, or of a lower priority. */
  private boolean yieldsTo(Order order, String row) {
    return orders.stream()
        .anyMatch(other ->
            other.reservesWith(row)
                && (other.equals(order) || other.priority() < order.priority()));
  }

  private @Nullable String rowOf(Job job) {
    return before.machines().stream()
        .map(job::rowOn)
        .filter(written::containsKey)
        .findFirst()
        .orElse(null);
  }

  private void checkPlacement(Order order) {
    List<String> machines = new ArrayList<>();
    for (Job job : order.jobs()) {
      String row = Objects.requireNonNull(rowOf(job), "a part of a gang is missing");
      List<String> pools =
          Objects.requireNonNull(written.remove(row)).stream().map(RoundCheck::poolOf).toList();
      List<String> others = pools.subList(1, pools.size() - (job.isUnderMachine() ? 1 : 0));
      Cluster.Seat seat = new Cluster.Seat(pools.getFirst(), others);
      Cluster free = cluster.without(each -> yieldsTo(order, each));
      assertThat(row).isEqualTo(job.rowOn(seat.machine()));
      assertThat(free.seats(job, seat.machine())).as("seats of %s in %s", job, free).contains(seat);
      boolean isFreeToChoose = order.isUniform() && order.affinity().equals(Affinity.NONE);
      if (isFreeToChoose && deleted.isEmpty() && claimed.isEmpty()) {
        assertThat(cluster.best(job))
            .as("the best for %s in %s", job, free)
            .contains(seat.machine());
      }
      cluster = cluster.seating(job, seat);
      machines.add(seat.machine());
    }
    assertThat(cluster.respects(order.affinity(), machines))
        .as("%s on %s", order, machines)
        .isTrue();
  }

  private static String poolOf(Demand demand) {
    return demand.pools().getFirst().toString();
  }
}
