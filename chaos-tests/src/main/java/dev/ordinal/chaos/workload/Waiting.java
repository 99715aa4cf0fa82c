package dev.ordinal.chaos.workload;

import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenAllocation;
import dev.ordinal.chaos.history.SeenAmounts;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenDemand;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.workload.ClientPlan.Freshness;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Adds reservations, names and moves to those of {@link Allocations}. Jobs reserve nodes and start
 * there, hold ports, move without their quota, and take each other's places.
 */
final class Waiting {
  private static final List<String> PORTS =
      List.of(PoolJudge.NAMES + "80", PoolJudge.NAMES + "81", PoolJudge.NAMES + "82");

  private Waiting() {}

  static ClientPlan draw(Chance chance, SeenTenure tenure) {
    String job = Allocations.job(chance);
    List<SeenDemand> demands = new ArrayList<>(Allocations.demands(chance));
    int which = chance.between(0, 99);
    return switch (chance.between(1, 9)) {
      case 1, 6, 7 -> reserve(chance, tenure, demands);
      case 2 -> replace(row -> row.key().startsWith(PoolJudge.WAITING), which, job, false);
      case 3 -> replace(Allocations::isPlacedJob, which, job, chance.oneIn(2));
      case 4 -> {
        List<String> ports = PORTS.subList(chance.between(0, 1), chance.between(2, 3));
        demands.add(new SeenDemand(SeenAmounts.NONE, ports, 1, SeenDemand.Kind.EXCLUSIVE));
        yield Allocations.place(List.of(job), chance.oneIn(2) ? tenure : null, demands);
      }
      case 5 -> Allocations.onNewest(job, (row, _) -> move(row, demands.getFirst()));
      default -> swap(which);
    };
  }

  /** One or two rows reserve together. They hold their quota as usual. */
  private static ClientPlan reserve(Chance chance, SeenTenure tenure, List<SeenDemand> demands) {
    SeenDemand node = demands.getFirst();
    demands.set(0, new SeenDemand(node.amounts(), node.pools(), 1, SeenDemand.Kind.RESERVING));
    String row = PoolJudge.WAITING + chance.between(1, 3);
    return Allocations.place(
        chance.oneIn(3) ? List.of(row, row + "b") : List.of(row), tenure, demands);
  }

  /** {@code job} takes all that one row holds, which is deleted before or after that. */
  private static ClientPlan replace(
      Predicate<SeenRow> isVictim, int which, String job, boolean deletesLast) {
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(PoolJudge.KEYS),
        (id, _, seen) -> {
          List<SeenRow> victims = seen.stream().filter(isVictim).toList();
          if (victims.isEmpty()) {
            return null;
          }
          SeenRow victim = victims.get(which % victims.size());
          List<SeenDemand> same = victim.content().held().stream().map(Waiting::again).toList();
          List<SeenChange> changes =
              List.of(
                  new SeenChange.Delete(Range.of(victim.key())),
                  new SeenChange.Allocate(job, id, null, same));
          return new SeenTransaction(
              id, null, List.of(), deletesLast ? changes.reversed() : changes);
        });
  }

  /** Two jobs exchange their first allocations from nodes. */
  private static ClientPlan swap(int which) {
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(PoolJudge.KEYS),
        (id, _, seen) -> {
          List<SeenRow> jobs = seen.stream().filter(Allocations::isPlacedJob).toList();
          if (jobs.size() < 2) {
            return null;
          }
          SeenRow one = jobs.get(which % jobs.size());
          SeenRow other = jobs.get((which + 1) % jobs.size());
          List<SeenChange> moves =
              List.of(
                  move(one.key(), again(other.content().held().getFirst())),
                  move(other.key(), again(one.content().held().getFirst())));
          return new SeenTransaction(id, null, List.of(), moves);
        });
  }

  private static SeenChange move(String row, SeenDemand node) {
    return new SeenChange.Reallocate(row, List.of(node), Range.under(PoolJudge.NODES));
  }

  private static SeenDemand again(SeenAllocation held) {
    boolean isName = held.pool().startsWith(PoolJudge.NAMES);
    SeenDemand.Kind kind = isName ? SeenDemand.Kind.EXCLUSIVE : SeenDemand.Kind.ORDINARY;
    return new SeenDemand(held.amounts(), List.of(held.pool()), 1, kind);
  }
}
