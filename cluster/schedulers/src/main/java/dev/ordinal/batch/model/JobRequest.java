package dev.ordinal.batch.model;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A request to run a job.
 *
 * @param cluster its name
 * @param taskDefinition the ARN of a revision
 * @param command of the first essential container; empty: as defined
 * @param count how many tasks, 1 to {@link #COUNT_MAX}
 * @param gang start all tasks together or none
 * @param priority jobs with a higher one start first
 * @param share the share of the cluster that it counts towards
 * @param retries how often a task may fail before the job fails; for a gang, how often it restarts
 *     as a whole
 * @param deadlineSeconds the time after submission at which the job is stopped; 0: never
 */
public record JobRequest(
    String cluster,
    String taskDefinition,
    List<String> command,
    int count,
    boolean gang,
    int priority,
    String share,
    int retries,
    long deadlineSeconds) {
  /** As many tasks as easily fit into one transaction. */
  public static final int COUNT_MAX = 100;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,100}");

  public JobRequest {
    command = List.copyOf(command);
    if (count < 1 || count > COUNT_MAX) {
      throw new IllegalArgumentException(
          "a job has 1 to %d tasks, not %d".formatted(COUNT_MAX, count));
    } else if (retries < 0) {
      throw new IllegalArgumentException("retries must be 0 or more, not " + retries);
    } else if (deadlineSeconds < 0) {
      throw new IllegalArgumentException(
          "a deadline is 1 second or more, or 0 for none, not " + deadlineSeconds);
    }
    String _ = checkedName(share);
  }

  /** Returns the request with the ARN of its task definition. */
  public JobRequest of(String definition) {
    return new JobRequest(
        cluster, definition, command, count, gang, priority, share, retries, deadlineSeconds);
  }

  /** Returns {@code name} if it is a valid name for a job or share. */
  public static String checkedName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a name has 1 to 100 letters, digits, hyphens and underscores, not '%s'".formatted(name));
    }
    return name;
  }
}
