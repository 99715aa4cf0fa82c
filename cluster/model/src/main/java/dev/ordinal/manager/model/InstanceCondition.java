package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.common.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong on an instance.
 *
 * @param impairment why it cannot run tasks; null: it can
 * @param unknownTasks the ARNs of tasks that are on the machine, but not in the store
 * @param toStop those of them that an operator has told to stop
 * @param quarantines of the instance and its GPUs, which its managers have found
 */
@Internal
public record InstanceCondition(
    @Nullable String impairment,
    List<String> unknownTasks,
    List<String> toStop,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Quarantine> quarantines) {
  public static final InstanceCondition FINE =
      new InstanceCondition(null, List.of(), List.of(), List.of());

  /** Further unknown tasks are listed when these have ended. */
  private static final int UNKNOWN_MAX = 200;

  private static final int TEXT_MAX = 400;

  public InstanceCondition {
    unknownTasks = Lists.copyOrEmpty(unknownTasks);
    toStop = Lists.copyOrEmpty(toStop);
    quarantines = Lists.copyOrEmpty(quarantines);
  }

  /** Returns the condition after a report of the agent. */
  public InstanceCondition after(@Nullable String why, List<String> unknown) {
    List<String> listed =
        unknown.stream()
            .filter(arn -> arn.length() <= TEXT_MAX)
            .sorted()
            .limit(UNKNOWN_MAX)
            .toList();
    return new InstanceCondition(
        why == null ? null : why.substring(0, Math.min(why.length(), TEXT_MAX)),
        listed,
        toStop.stream().filter(listed::contains).toList(),
        quarantines);
  }

  /** Returns the condition in which these unknown tasks are told to stop too. */
  public InstanceCondition stopping(List<String> tasks) {
    return new InstanceCondition(
        impairment,
        unknownTasks,
        unknownTasks.stream().filter(arn -> tasks.contains(arn) || toStop.contains(arn)).toList(),
        quarantines);
  }

  public InstanceCondition with(List<Quarantine> others) {
    return new InstanceCondition(impairment, unknownTasks, toStop, others);
  }
}
