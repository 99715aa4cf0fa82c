package dev.ordinal.kit;

import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.GangVariables;
import dev.ordinal.manager.placement.MainContainer;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives the tasks of a submitted gang the variables by which those of a job find each other. */
final class GangRanks {
  private GangRanks() {}

  /**
   * Returns a template for each of these IDs. Variables that the user has set keep their values.
   */
  static List<TaskTemplate> of(TaskTemplate common, List<String> ids) {
    try {
      return IntStream.range(0, ids.size())
          .mapToObj(rank ->
              with(
                  common,
                  List.of(
                      new KeyValuePair(GangVariables.RANK, Integer.toString(rank)),
                      new KeyValuePair(GangVariables.COUNT, Integer.toString(ids.size())),
                      new KeyValuePair(GangVariables.MAIN_TASK, ids.getFirst()))))
          .toList();
    } catch (EcsException tooLong) {
      // Overrides that are at their limit have always run.
      return Collections.nCopies(ids.size(), common);
    }
  }

  private static TaskTemplate with(TaskTemplate common, List<KeyValuePair> more) {
    ContainerDefinition main = MainContainer.of(common.definition());
    return common.with(
        common
            .overrides()
            .with(
                common.overrides().containerOverrides().stream()
                    .map(each -> main.name().equals(each.name()) ? with(each, main, more) : each)
                    .toList()));
  }

  private static Task.Overrides.OfContainer with(
      Task.Overrides.OfContainer own, ContainerDefinition main, List<KeyValuePair> more) {
    List<KeyValuePair> given = Objects.requireNonNullElse(own.environment(), List.of());
    Set<String> taken =
        Stream.concat(main.environment().stream(), given.stream())
            .map(KeyValuePair::name)
            .collect(Collectors.toSet());
    List<KeyValuePair> all =
        Stream.concat(given.stream(), more.stream().filter(each -> !taken.contains(each.name())))
            .toList();
    return new Task.Overrides.OfContainer(
        own.name(),
        own.command(),
        all,
        own.cpu(),
        own.memory(),
        own.memoryReservation(),
        own.environmentFiles(),
        own.resourceRequirements());
  }
}
