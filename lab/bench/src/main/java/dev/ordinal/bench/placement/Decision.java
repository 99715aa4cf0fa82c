package dev.ordinal.bench.placement;

import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a scheduler commits at a time. The ends take effect first, because the placements may use
 * their capacity.
 *
 * @param position the position of the cache that it was made on
 */
public record Decision(long position, List<Binding> ends, List<Choice> choices) {
  /**
   * The nodes for one task, the best first. There are none if the store chooses.
   *
   * @param placementsSeen how many placements on the first node the cache has received
   */
  public record Choice(long task, List<Integer> nodes, int placementsSeen, Value row) {
    public Binding binding(int alternative) {
      return new Binding(nodes.get(alternative), task);
    }
  }

  /** The choices by their first node. One check of that node covers each list. */
  public List<List<Choice>> byNode() {
    Map<Integer, List<Choice>> grouped = new LinkedHashMap<>();
    for (Choice choice : choices) {
      grouped.computeIfAbsent(choice.nodes.getFirst(), _ -> new ArrayList<>()).add(choice);
    }
    return List.copyOf(grouped.values());
  }
}
