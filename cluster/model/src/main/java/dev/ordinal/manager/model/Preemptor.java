package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Who took the room of a task. It is stored as the victim's reason.
 *
 * @param group that of the successor, such as {@code service:web}
 */
@Internal
public record Preemptor(String group, String share, int precedence) {
  private static final String PREFIX = "Preempted by ";

  private static final Pattern REASON =
      Pattern.compile(PREFIX + "(.*) \\(share (\\S+), precedence (\\d{1,4})\\)", Pattern.DOTALL);

  private static final String OWN_SCHEDULER = "its scheduler ";

  /** Returns the preemptor of a job that its own scheduler suspends. */
  public static Preemptor suspending(Entitlement job) {
    return new Preemptor(OWN_SCHEDULER + job.scheduler(), job.share(), job.precedence());
  }

  public boolean isSuspension() {
    return group.startsWith(OWN_SCHEDULER);
  }

  /** The reason with which a victim is stopped. */
  public String reason() {
    return PREFIX + group + " (share " + share + ", precedence " + precedence + ")";
  }

  /** Returns whether the task was preempted, and not just suspended by its own scheduler. */
  public static boolean hasDisplaced(Task task) {
    return task.progress().wasPreempted() && of(task).filter(Preemptor::isSuspension).isEmpty();
  }

  /** Empty if the task was not preempted. */
  public static Optional<Preemptor> of(Task task) {
    return in(task.progress().stoppedReason());
  }

  /** Empty if {@code reason} is not that of a victim. */
  public static Optional<Preemptor> in(@Nullable String reason) {
    return Optional.ofNullable(reason)
        .filter(text -> text.startsWith(PREFIX))
        .map(REASON::matcher)
        .filter(Matcher::matches)
        .map(parts ->
            new Preemptor(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3))));
  }
}
