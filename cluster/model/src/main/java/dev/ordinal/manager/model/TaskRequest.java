package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/**
 * What a task keeps of the {@code RunTask} or {@code StartTask} request that started it.
 *
 * @param clientToken is stored, but not described
 * @param waitedSince when the request was accepted, if the task then had to wait for capacity.
 *     Clients see it as {@code createdAt}
 * @param queuedAt when a job or a submission began to wait for this attempt; is stored, but not
 *     described
 */
public record TaskRequest(
    @Nullable ClientToken clientToken,
    @Nullable String referenceId,
    @Nullable Kept networkConfiguration,
    @Nullable Moment waitedSince,
    @Nullable Moment queuedAt) {
  /** Of a task that a scheduler started. */
  public static final TaskRequest NONE = new TaskRequest(null, null, null);

  /** Of a task that has not waited. */
  public TaskRequest(
      @Nullable ClientToken clientToken,
      @Nullable String referenceId,
      @Nullable Kept networkConfiguration) {
    this(clientToken, referenceId, networkConfiguration, null, null);
  }

  @Internal
  public TaskRequest waitingSince(Moment accepted) {
    return new TaskRequest(clientToken, referenceId, networkConfiguration, accepted, queuedAt);
  }
}
