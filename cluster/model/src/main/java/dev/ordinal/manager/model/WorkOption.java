package dev.ordinal.manager.model;

import com.google.common.base.CaseFormat;
import com.google.common.collect.Maps;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of the options that all kinds of work have. Flags, fields of job files, tags and the
 * test kit derive their names from it: {@code --time-limit}, {@code timeLimit} and {@code
 * ordinal:time-limit}.
 */
@Internal
public enum WorkOption {
  DISTINCT_INSTANCE(
      Type.SWITCH, Scope.GROUP, "Run at most one of its tasks on an instance at a time."),
  SAME_ATTRIBUTE(
      Type.NAME,
      Scope.GROUP,
      "Keep a gang on instances with one value of this attribute, such as a rack."),
  TIME_LIMIT(
      Type.TIME,
      Scope.TASK,
      "Stop an attempt that has run for this time, such as 90s or 2h."
          + " That uses up a retry. Default: never."),
  LOST_AFTER(
      Type.TIME,
      Scope.TASK,
      "Start a task elsewhere when its agent has been cut off for this time, at least 1m."
          + " Default: as 'ordinal cluster limits' says."),
  ENABLE_EXECUTE_COMMAND(Type.SWITCH, Scope.TASK, "Allow 'ordinal cluster exec' in its tasks."),
  SCHEDULER(
      Type.NAME,
      Scope.JOB,
      "The custom scheduler that places it, or 'jobs' for the shipped one."
          + " Default: its share's scheduler.");

  /** The kind of an option's value. */
  public enum Type {
    SWITCH,
    NAME,
    TIME
  }

  /** What an option is about. */
  public enum Scope {
    /** Each task has the option as a tag. */
    TASK,
    /** The option relates the tasks of a job or wish to each other. */
    GROUP,
    /** Only a job has the option. */
    JOB
  }

  private static final Map<String, WorkOption> BY_TAG =
      Maps.uniqueIndex(List.of(values()), WorkOption::tag);

  private final Type type;
  private final Scope scope;
  private final String help;

  WorkOption(Type type, Scope scope, String help) {
    this.type = type;
    this.scope = scope;
    this.help = help;
  }

  public Type type() {
    return type;
  }

  public Scope scope() {
    return scope;
  }

  public String help() {
    return help;
  }

  public String flag() {
    return "--" + spelled(CaseFormat.LOWER_HYPHEN);
  }

  public String field() {
    return spelled(CaseFormat.LOWER_CAMEL);
  }

  public String tag() {
    return "ordinal:" + spelled(CaseFormat.LOWER_HYPHEN);
  }

  private String spelled(CaseFormat format) {
    return CaseFormat.UPPER_UNDERSCORE.to(format, name());
  }

  public static Optional<WorkOption> ofTag(String key) {
    return Optional.ofNullable(BY_TAG.get(key));
  }

  public static Optional<WorkOption> ofField(String name) {
    return Stream.of(values()).filter(option -> option.field().equals(name)).findAny();
  }

  /** Returns the names of all options in one spelling, for a message. */
  public static String names(Function<WorkOption, String> spelling) {
    return Stream.of(values()).map(spelling).collect(Collectors.joining(", "));
  }

  /** Refuses a change of the tags that set options. They have an effect only at a launch. */
  static void checkTagChange(Realm.Kind kind, List<Tag> before, List<Tag> after) {
    Optional<String> changed =
        Stream.concat(
                after.stream().filter(tag -> !before.contains(tag)),
                before.stream().filter(tag -> kind == Realm.Kind.TASK && !after.contains(tag)))
            .map(Tag::key)
            .filter(BY_TAG::containsKey)
            .findFirst();
    if (changed.isPresent()) {
      throw EcsException.invalid(
          "The tag %s cannot be changed on a %s. Set it in RunTask, StartTask or SubmitJob.",
          changed.get(), kind.word().replace('-', ' '));
    }
  }
}
