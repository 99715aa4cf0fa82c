package dev.ordinal.chaos.workload;

import dev.ordinal.chaos.history.Option;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.workload.ClientPlan.Freshness;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What schedulers do that share some nodes: gangs of tasks, each of which takes a free slot where
 * it likes best; tasks end, nodes are closed for a while. Nobody locks anything.
 */
final class Placements {
  private static final int NODES = 3;
  private static final SeenContent.Counter FREE = new SeenContent.Counter(4, 0, 4);
  private static final int GANG_MAX = 3;
  private static final String TASKS = "task/";

  private Placements() {}

  static ClientPlan draw(Chance chance) {
    return switch (chance.between(1, 6)) {
      case 1 -> changeNode(chance);
      case 2, 3 -> end(chance);
      default -> place(chance);
    };
  }

  /** A gang whose tasks prefer the emptiest of the nodes, as a scheduler remembers them. */
  private static ClientPlan place(Chance chance) {
    int size = chance.between(1, GANG_MAX);
    int least = chance.oneIn(3) ? 1 : size;
    return new ClientPlan(
        chance.oneIn(3) ? Freshness.CURRENT : Freshness.LOCAL,
        List.of(Range.under("free/")),
        (id, _, seen) -> gang(id, least, size, emptiestFirst(seen)));
  }

  /** Two tasks, which do not look where there is capacity. */
  static SeenTransaction gang(int client, int number) {
    List<Integer> nodes = new ArrayList<>(IntStream.rangeClosed(1, NODES).boxed().toList());
    Collections.rotate(nodes, number);
    return gang(client + "." + number, 2, 2, nodes);
  }

  private static SeenTransaction gang(String id, int least, int size, List<Integer> nodes) {
    List<List<Option>> members =
        IntStream.rangeClosed(1, size)
            .mapToObj(task -> ways(TASKS + id + "/" + task, nodes))
            .toList();
    return new SeenTransaction(id, null, List.of(), List.of(new SeenChange.Gang(least, members)));
  }

  private static List<Integer> emptiestFirst(List<SeenRow> seen) {
    Map<String, Long> free = new TreeMap<>();
    for (SeenRow row : seen) {
      if (row.content() instanceof SeenContent.Counter counter) {
        free.put(row.key(), counter.value());
      }
    }
    return IntStream.rangeClosed(1, NODES)
        .boxed()
        .sorted((one, other) ->
            Long.compare(free.getOrDefault(free(other), 0L), free.getOrDefault(free(one), 0L)))
        .toList();
  }

  private static List<Option> ways(String task, List<Integer> nodes) {
    List<Option> ways = new ArrayList<>();
    for (int node : nodes) {
      ways.add(
          new Option(
              List.of(new SeenGuard.Absent(closed(node))),
              List.of(new SeenChange.Add(free(node), -1), new SeenChange.Put(task, free(node)))));
    }
    return ways;
  }

  /**
   * Ends one task, whichever client placed it. If several clients end it, only one frees its slot.
   */
  private static ClientPlan end(Chance chance) {
    int which = chance.between(0, NODES * (int) FREE.high());
    return new ClientPlan(
        Freshness.LOCAL,
        List.of(Range.under(TASKS)),
        (id, _, seen) -> {
          if (seen.isEmpty()) {
            return null;
          }
          SeenRow task = seen.get(which % seen.size());
          if (!(task.content() instanceof SeenContent.Text(String node))) {
            throw new IllegalStateException("no task: " + task);
          }
          return new SeenTransaction(
              id,
              null,
              List.of(new SeenGuard.Exists(task.key())),
              List.of(new SeenChange.Delete(Range.of(task.key())), new SeenChange.Add(node, 1)));
        });
  }

  private static ClientPlan changeNode(Chance chance) {
    int node = chance.between(1, NODES);
    int what = chance.between(1, 4);
    return ClientPlan.blind(id ->
        List.of(
            switch (what) {
              case 1 -> new SeenChange.Put(closed(node), id);
              case 2 -> new SeenChange.Delete(Range.of(closed(node)));
              default -> new SeenChange.Create(free(node), FREE);
            }));
  }

  private static String free(int node) {
    return "free/" + node;
  }

  private static String closed(int node) {
    return "closed/" + node;
  }
}
