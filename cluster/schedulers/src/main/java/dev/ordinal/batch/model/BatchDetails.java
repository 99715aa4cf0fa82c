package dev.ordinal.batch.model;

import dev.ordinal.manager.model.Kept;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Holds what only a job of the API of AWS Batch has.
 *
 * @param name the caller's name for it, which need not be unique
 * @param nodes what its ranks run; the last range that has a rank counts
 * @param propagatesTags whether its tasks get its tags
 * @param described the fields that its description returns as they were sent
 * @param amazonRules whether a timeout is final, and only the main node decides a gang. Jobs that
 *     release 0.5.0 has stored lack them
 * @param priorityInShare see {@link Job#priorityInShare}
 */
@RecordBuilder
public record BatchDetails(
    String name,
    List<Nodes> nodes,
    boolean propagatesTags,
    Kept described,
    boolean amazonRules,
    int priorityInShare)
    implements BatchDetailsBuilder.With {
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

  BatchDetails withoutDetails() {
    return with()
        .nodes(List.of())
        .described(new Kept(JsonNodeFactory.instance.objectNode()))
        .build();
  }
}
