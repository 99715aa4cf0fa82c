package dev.ordinal.engine.work;

import com.google.common.collect.Maps;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.model.WorkOption;
import dev.ordinal.scheduler.chain.Topology;
import dev.ordinal.terminal.Switch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The values that some work has for the options of {@link WorkOption}. Every way of submitting
 * parses into this.
 *
 * @param values in their normal form; a switch that is off has none
 */
public record WorkOptions(Map<WorkOption, String> values) {
  public static final WorkOptions NONE = new WorkOptions(Map.of());

  public WorkOptions {
    values = Maps.immutableEnumMap(values);
  }

  /** Returns the options that tags set, or throws {@link EcsException}. It ignores other tags. */
  public static WorkOptions of(List<Tag> tags) {
    WorkOptions options = NONE;
    for (Tag tag : tags) {
      WorkOption option = WorkOption.ofTag(tag.key()).orElse(null);
      try {
        options = option == null ? options : options.with(option, tag.value());
      } catch (IllegalArgumentException invalid) {
        throw EcsException.invalid("The tag %s is not valid: %s.", tag.key(), invalid.getMessage());
      }
    }
    return options;
  }

  /** The same for the tags of a single task. */
  public static WorkOptions ofTask(List<Tag> tags) {
    WorkOptions options = of(tags);
    for (WorkOption option : options.values.keySet()) {
      if (option.scope() != WorkOption.Scope.TASK) {
        throw EcsException.invalid(
            "The tag %s works only in SubmitJob. %s",
            option.tag(),
            option.scope() == WorkOption.Scope.JOB
                ? "Submit the work as a job."
                : "Use a placement constraint, or a wish's topology.");
      }
    }
    return options;
  }

  /**
   * Sets an option to a value as users write it, or unsets it for null. Throws {@link
   * IllegalArgumentException}.
   */
  public WorkOptions with(WorkOption option, @Nullable Object value) {
    Map<WorkOption, String> all = new HashMap<>(values);
    all.compute(option, (_, _) -> value == null ? null : normal(option, value.toString()));
    WorkOptions after = new WorkOptions(all);
    TaskLimits _ = after.limits(); // Checks their ranges.
    return after;
  }

  public WorkOptions with(TaskLimits limits) {
    return with(WorkOption.TIME_LIMIT, limits.runSeconds())
        .with(WorkOption.LOST_AFTER, limits.lostAfterSeconds());
  }

  private static @Nullable String normal(WorkOption option, String text) {
    return switch (option.type()) {
      case NAME -> text;
      case TIME -> Seconds.of(text) + "s";
      case SWITCH -> Switch.isSet(text) ? "true" : null;
    };
  }

  public boolean has(WorkOption option) {
    return values.containsKey(option);
  }

  public @Nullable Long seconds(WorkOption option) {
    return Optional.ofNullable(values.get(option)).map(Seconds::of).orElse(null);
  }

  public TaskLimits limits() {
    return new TaskLimits(seconds(WorkOption.TIME_LIMIT), seconds(WorkOption.LOST_AFTER));
  }

  public Topology topology() {
    return new Topology(has(WorkOption.DISTINCT_INSTANCE), values.get(WorkOption.SAME_ATTRIBUTE));
  }

  /** Returns the tags that give each task its options. */
  public List<Tag> taskTags() {
    return values.entrySet().stream()
        .filter(each -> each.getKey().scope() == WorkOption.Scope.TASK)
        .map(each -> new Tag(each.getKey().tag(), each.getValue()))
        .toList();
  }
}
