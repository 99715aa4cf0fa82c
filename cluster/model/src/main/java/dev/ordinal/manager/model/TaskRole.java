package dev.ordinal.manager.model;

import com.google.common.base.Strings;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the role whose tokens a task gets. A {@code taskRoleArn} counts only with a mark that the
 * manager has set when it checked the caller's right, because stored work may name any role
 * unchecked. The mark of a definition is the capability that it requires, and that of an override
 * is a reserved tag.
 */
@Internal
public final class TaskRole {
  /** The role in the overrides of a task with this tag counts. */
  public static final Tag OVERRIDDEN = new Tag("aws:ordinal:role", "overridden");

  private static final Pattern NAME =
      Pattern.compile("(?:arn:[^/]*:role/(?:.*/)?)?([\\w+=,.@-]{1,64})");

  private TaskRole() {}

  /** Whether the value of a {@code taskRoleArn} asks for a role. */
  public static boolean isNamed(@Nullable String arn) {
    return !Strings.isNullOrEmpty(arn);
  }

  /** Whether it has a name that a role can have. Any other text has no effect. */
  public static boolean isValid(@Nullable String arn) {
    return NAME.matcher(Strings.nullToEmpty(arn)).matches();
  }

  /** Returns the name in a role's ARN or name, or throws {@link EcsException}. */
  public static String nameIn(@Nullable String arn) {
    Matcher parts = NAME.matcher(Strings.nullToEmpty(arn));
    if (!parts.matches()) {
      throw EcsException.invalid(
          "A role is NAME or arn:aws:iam::ACCOUNT:role/NAME, and its name has 1 to 64"
              + " letters, digits"
              + " and characters of +=,.@_-, not '%s'.",
          arn);
    }
    return parts.group(1);
  }

  /** Returns the name of the role of a definition's tasks. */
  public static Optional<String> of(TaskDefinition definition) {
    return isValid(definition.taskRoleArn())
            && definition.requiresAttributes().stream()
                .anyMatch(each -> each.name().equals(Capabilities.TASK_ROLE))
        ? Optional.of(nameIn(definition.taskRoleArn()))
        : Optional.empty();
  }

  /** Returns the definition with the role of the overrides, if the task's tags confirm that. */
  public static TaskDefinition apply(
      List<Tag> tags, Task.Overrides overrides, TaskDefinition definition) {
    return isValid(overrides.taskRoleArn()) && tags.contains(OVERRIDDEN)
        ? definition.withRole(overrides.taskRoleArn()).requiring(List.of(Capabilities.TASK_ROLE))
        : definition;
  }
}
