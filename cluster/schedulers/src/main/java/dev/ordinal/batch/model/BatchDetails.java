package dev.ordinal.batch.model;

import dev.ordinal.manager.model.Kept;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Holds what only a job of the API of AWS Batch has.
 *
 * @param name the caller's name for it, which need not be unique
 * @param nodes what its ranks run; the last range that has a rank counts
 * @param propagatesTags whether its tasks get its tags
 * @param described the fields that its description returns as they were sent
 */
public record BatchDetails(String name, List<Nodes> nodes, boolean propagatesTags, Kept described) {
  public BatchDetails {
    nodes = List.copyOf(nodes);
  }

  /** Holds the command and the variables of some ranks. */
  public record Nodes(
      int from, int through, List<String> command, SortedMap<String, String> environment) {}

  public Optional<Nodes> ofRank(int rank) {
    return nodes.reversed().stream()
        .filter(each -> each.from <= rank && rank <= each.through)
        .findFirst();
  }
}
