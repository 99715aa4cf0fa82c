package dev.ordinal.manager.catalog;

import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.scheduler.chain.Free;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers questions about the instances of a cluster in few reads, for a catalog without a mirror.
 */
@Internal
public final class InstanceScans {
  private InstanceScans() {}

  /** Returns the registered instances from their records alone, without tasks and resources. */
  public static Stream<InstanceState> records(Catalog seen, String cluster) {
    Free nothing = new Free(0, 0, Collections.emptySortedSet(), 0);
    return seen.view()
        .scan(Keys.INSTANCES.under(cluster))
        .flatMap(row ->
            seen
                .documents()
                .tryRead(row, ContainerInstance.class)
                .filter(ContainerInstance::isRegistered)
                .map(instance ->
                    new InstanceState(
                        cluster,
                        Keys.last(row.key()),
                        instance,
                        row.modifiedAt().value(),
                        false,
                        nothing,
                        List.of(),
                        List.of()))
                .stream());
  }

  /** Returns the tasks on the instances whose agent is not connected. */
  public static Stream<Placed> tasksWithoutAgent(Catalog seen, String cluster) {
    Set<String> connected =
        seen.view()
            .scan(Keys.AGENTS.under(cluster))
            .map(row -> Keys.last(row.key()))
            .collect(Collectors.toSet());
    Stream<Row> placed =
        seen.view()
            .scan(Keys.FREE.under(cluster))
            .map(row -> Keys.parts(row.key()).get(3))
            .distinct()
            .filter(id -> !connected.contains(id))
            .flatMap(id -> seen.view().scan(Keys.PLACED.under(cluster, id)));
    return seen.documents().readable(placed, Placed.class).map(Versioned::value);
  }
}
