package dev.ordinal.batch.model;

import com.google.common.collect.Streams;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.MainContainer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a failure may be retried. The first rule that matches decides, and without one it
 * may. A pattern matches the whole text, or its beginning if it ends with {@code *}. Null matches
 * all.
 *
 * @param reason that of the container
 * @param stoppedReason that of the task
 */
public record RetryRule(
    @Nullable String exitCode,
    @Nullable String reason,
    @Nullable String stoppedReason,
    boolean retries) {
  /** Returns the rules that retry only the codes {@code retryOn}, or all but {@code failOn}. */
  public static List<RetryRule> ofCodes(List<Integer> retryOn, List<Integer> failOn) {
    if (!retryOn.isEmpty() && !failOn.isEmpty()) {
      throw new IllegalArgumentException(
          "name the exit codes to retry, or those that fail at once, but not both");
    }
    return Streams.concat(
            retryOn.stream().map(code -> ofCode(code, true)),
            failOn.stream().map(code -> ofCode(code, false)),
            retryOn.stream().limit(1).map(_ -> new RetryRule(null, null, null, false)))
        .toList();
  }

  private static RetryRule ofCode(int code, boolean retries) {
    if (code < 1 || code > 255) {
      throw new IllegalArgumentException("the exit code of a failure is 1 to 255, not " + code);
    }
    return new RetryRule(Integer.toString(code), null, null, retries);
  }

  /** Returns whether these rules let a failed task run again. */
  public static boolean allow(List<RetryRule> rules, Task failed, TaskDefinition definition) {
    String main = MainContainer.of(definition).name();
    return failed.progress().containers().stream()
        .filter(container -> container.name().equals(main))
        .flatMap(container -> rules.stream().filter(rule -> rule.matches(failed, container)))
        .findFirst()
        .map(RetryRule::retries)
        .orElse(true);
  }

  private boolean matches(Task task, Container main) {
    return fits(exitCode, main.exitCode())
        && fits(reason, main.reason())
        && fits(stoppedReason, task.progress().stoppedReason());
  }

  /** Returns whether the text of a value matches a pattern. */
  public static boolean fits(@Nullable String pattern, @Nullable Object value) {
    String text = Objects.toString(value, "");
    return pattern == null
        || (pattern.endsWith("*")
            ? text.startsWith(pattern.substring(0, pattern.length() - 1))
            : text.equals(pattern));
  }
}
