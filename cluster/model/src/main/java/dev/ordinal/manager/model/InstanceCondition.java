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
 * @param defects what tasks lack there although they run, each with its cure
 */
@Internal
public record InstanceCondition(
    @Nullable String impairment,
    List<String> unknownTasks,
    List<String> toStop,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Quarantine> quarantines,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> defects) {
  public static final InstanceCondition FINE =
      new InstanceCondition(null, List.of(), List.of(), List.of(), List.of());

  /** Further unknown tasks are listed when these have ended. */
  private static final int UNKNOWN_MAX = 200;

  private static final int TEXT_MAX = 400;
  private static final int DEFECTS_MAX = 10;

  public InstanceCondition {
    unknownTasks = Lists.copyOrEmpty(unknownTasks);
    toStop = Lists.copyOrEmpty(toStop);
    quarantines = Lists.copyOrEmpty(quarantines);
    defects = Lists.copyOrEmpty(defects);
  }

  /** Returns the condition after a report of the agent. */
  public InstanceCondition after(@Nullable String why, List<String> unknown, List<String> found) {
    List<String> listed =
        unknown.stream()
            .filter(arn -> arn.length() <= TEXT_MAX)
            .sorted()
            .limit(UNKNOWN_MAX)
            .toList();
    return new InstanceCondition(
        why == null ? null : cut(why),
        listed,
        toStop.stream().filter(listed::contains).toList(),
        quarantines,
        found.stream().limit(DEFECTS_MAX).map(InstanceCondition::cut).toList());
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), TEXT_MAX));
  }

  /** Returns the condition without its impairment. */
  public InstanceCondition unimpaired() {
    return after(null, unknownTasks, defects);
  }

  /** Returns the condition in which these unknown tasks are told to stop too. */
  public InstanceCondition stopping(List<String> tasks) {
    return new InstanceCondition(
        impairment,
        unknownTasks,
        unknownTasks.stream().filter(arn -> tasks.contains(arn) || toStop.contains(arn)).toList(),
        quarantines,
        defects);
  }

  public InstanceCondition with(List<Quarantine> others) {
    return new InstanceCondition(impairment, unknownTasks, toStop, others, defects);
  }
}
