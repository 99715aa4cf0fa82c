package dev.ordinal.chaos.workload;

import dev.ordinal.chaos.history.Option;
import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenAmounts;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenDemand;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.workload.ClientPlan.Freshness;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What schedulers do with resource pools. A few jobs compete for small nodes and a quota. They are
 * placed, moved and rewritten, and end in every way. Meanwhile pools change, go and return.
 */
final class Allocations {
  private static final String QUOTA = PoolJudge.POOLS + "quota";
  private static final List<String> NODES =
      IntStream.rangeClosed(1, 3).mapToObj(node -> PoolJudge.NODES + node).toList();
  private static final List<String> POOLS =
      Stream.concat(NODES.stream(), Stream.of(QUOTA)).toList();
  private static final int JOBS = 8;

  private Allocations() {}

  /** Some of its rows get {@code tenure}. */
  static ClientPlan draw(Chance chance, SeenTenure tenure) {
    String job = job(chance);
    return switch (chance.between(1, 16)) {
      case 1, 2, 3 -> place(List.of(job), null, demands(chance));
      case 4, 5, 6 -> place(List.of(job), tenure, demands(chance));
      case 7, 8 -> gang(chance);
      case 9 -> {
        List<SeenDemand> demands = chance.oneIn(4) ? List.of() : demands(chance);
        yield ifUnchanged(job, id -> new SeenChange.Allocate(job, id, null, demands));
      }
      case 10 -> ifUnchanged(job, id -> new SeenChange.Put(job, id));
      case 11 -> ClientPlan.blind(id -> List.of(new SeenChange.Attach(job, id, tenure)));
      case 12 -> blind(new SeenChange.Delete(Range.of(job)));
      case 13 ->
          blind(new SeenChange.Delete(chance.oneIn(4) ? PoolJudge.KEYS : new Range(job(0), job)));
      case 14 -> drain(chance.pick(POOLS));
      default -> blind(change(chance.pick(POOLS), chance));
    };
  }

  /** It overcommits nodes, but never the quota. */
  static ClientPlan drawAdjustment(Chance chance, SeenTenure tenure) {
    String job = job(chance);
    String node = chance.pick(NODES);
    return switch (chance.between(1, 18)) {
      // Two jobs that expire together show whether a later change detaches one of them.
      case 1, 2, 3, 4 -> place(List.of(job, job + "b"), tenure, forcedOrDistinct(chance));
      case 5, 6, 7, 8 -> {
        List<SeenDemand> demands = chance.oneIn(2) ? demands(chance) : forcedOrDistinct(chance);
        yield onNewest(job, (row, _) -> new SeenChange.Reallocate(row, demands));
      }
      case 9 -> {
        List<SeenDemand> demands = chance.oneIn(4) ? List.of() : forcedOrDistinct(chance);
        yield ifUnchanged(job, _ -> new SeenChange.Reallocate(job, demands));
      }
      case 10 -> ifUnchanged(job, id -> new SeenChange.Update(job, id));
      case 11 -> onNewest(job, SeenChange.Update::new);
      case 12 -> blind(new SeenChange.SetCapacity(node, SeenAmounts.CPU, chance.between(0, 8)));
      case 13 ->
          blind(new SeenChange.SetCapacity(node, SeenAmounts.MEMORY, chance.pick(0, 40, 120)));
      case 14, 15 -> {
        Range rows = chance.oneIn(2) ? PoolJudge.KEYS : new Range(job(0), job);
        yield blind(new SeenChange.DeleteHolders(chance.pick(POOLS), rows));
      }
      case 16, 17 -> blind(new SeenChange.ClosePool(chance.pick(POOLS), true));
      default ->
          ClientPlan.blind(_ ->
              List.of(
                  new SeenChange.DeleteHolders(node, PoolJudge.KEYS),
                  new SeenChange.Delete(Range.of(node))));
    };
  }

  /**
   * Blindly changes the placed job that was written last, or else {@code fallback}.
   *
   * @param change gets the job, and the ID of the transaction
   */
  static ClientPlan onNewest(String fallback, BiFunction<String, String, SeenChange> change) {
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(PoolJudge.KEYS),
        (id, _, seen) -> {
          String job =
              seen.stream()
                  .filter(Allocations::isPlacedJob)
                  .max(Comparator.comparingLong(SeenRow::since))
                  .map(SeenRow::key)
                  .orElse(fallback);
          return new SeenTransaction(id, null, List.of(), List.of(change.apply(job, id)));
        });
  }

  static boolean isPlacedJob(SeenRow row) {
    return !row.content().held().isEmpty() && !row.key().startsWith(PoolJudge.WAITING);
  }

  /** Up to five allocations, of which two may share a node. */
  private static List<SeenDemand> forcedOrDistinct(Chance chance) {
    SeenDemand plain = demands(chance).getFirst();
    int distinct = chance.between(1, plain.pools().size());
    List<SeenDemand> all = new ArrayList<>(chance.oneIn(2) ? demands(chance) : List.of());
    SeenDemand.Kind kind = chance.oneIn(3) ? SeenDemand.Kind.ORDINARY : SeenDemand.Kind.FORCED;
    all.add(new SeenDemand(plain.amounts(), plain.pools(), distinct, kind));
    return all;
  }

  /** Places or moves {@code jobs}, and first creates the pools that it has not seen. */
  static ClientPlan place(
      List<String> jobs, @Nullable SeenTenure tenure, List<SeenDemand> demands) {
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(PoolJudge.KEYS),
        (id, _, seen) -> {
          List<SeenChange> changes = new ArrayList<>();
          for (String pool : POOLS) {
            if (seen.stream().noneMatch(row -> row.key().equals(pool))) {
              changes.add(new SeenChange.CreatePool(pool, new SeenAmounts(6, 120)));
            }
          }
          jobs.forEach(job -> changes.add(new SeenChange.Allocate(job, id, tenure, demands)));
          return new SeenTransaction(id, null, List.of(), changes);
        });
  }

  /** Two jobs, each with a second choice. */
  private static ClientPlan gang(Chance chance) {
    List<List<Option>> members =
        Stream.generate(() -> List.of(option(chance), option(chance))).limit(2).toList();
    return blind(new SeenChange.Gang(chance.between(1, 2), members));
  }

  private static Option option(Chance chance) {
    String job = job(chance);
    return new Option(
        List.of(new SeenGuard.Absent(job)),
        List.of(new SeenChange.Allocate(job, "gang", null, demands(chance))));
  }

  private static ClientPlan ifUnchanged(String job, Function<String, SeenChange> change) {
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(Range.of(job)),
        (id, reading, _) ->
            new SeenTransaction(
                id, reading, List.of(new SeenGuard.Exists(job)), List.of(change.apply(id))));
  }

  /** Deletes a pool with the jobs that were seen on it. The store must notice any other. */
  private static ClientPlan drain(String pool) {
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(PoolJudge.KEYS),
        (id, _, seen) -> {
          List<SeenChange> changes = new ArrayList<>();
          changes.add(new SeenChange.Delete(Range.of(pool)));
          for (SeenRow row : seen) {
            if (row.content().held().stream().anyMatch(each -> each.pool().equals(pool))) {
              changes.add(new SeenChange.Delete(Range.of(row.key())));
            }
          }
          return new SeenTransaction(id, null, List.of(), changes);
        });
  }

  private static SeenChange change(String pool, Chance chance) {
    return switch (chance.between(1, 6)) {
      case 1 -> new SeenChange.Delete(Range.of(pool));
      case 2 -> new SeenChange.Put(pool, "not a pool");
      case 3, 4 -> new SeenChange.ClosePool(pool, chance.oneIn(2));
      default ->
          new SeenChange.ResizePool(
              pool, new SeenAmounts(chance.between(2, 12), chance.pick(0, 60, 200)));
    };
  }

  static List<SeenDemand> demands(Chance chance) {
    SeenAmounts amounts = new SeenAmounts(chance.between(1, 4), chance.pick(0, 8, 50));
    List<String> nodes = new ArrayList<>(NODES);
    Collections.rotate(nodes, chance.between(1, nodes.size()));
    SeenDemand node = new SeenDemand(amounts, nodes.subList(0, chance.between(1, nodes.size())));
    return chance.oneIn(2)
        ? List.of(node)
        : List.of(node, new SeenDemand(new SeenAmounts(2, 0), List.of(QUOTA)));
  }

  private static ClientPlan blind(SeenChange change) {
    return ClientPlan.blind(_ -> List.of(change));
  }

  static String job(Chance chance) {
    return job(chance.between(1, JOBS));
  }

  private static String job(int number) {
    return PoolJudge.POOLS + "job/" + number;
  }
}
