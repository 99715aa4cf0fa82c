package dev.ordinal.manager.model;

import org.jspecify.annotations.Nullable;

/**
 * What a task keeps of the {@code RunTask} or {@code StartTask} request that started it.
 *
 * @param clientToken is stored, but not described
 */
public record TaskRequest(
    @Nullable ClientToken clientToken,
    @Nullable String referenceId,
    @Nullable Kept networkConfiguration) {
  /** Of a task that a scheduler started. */
  public static final TaskRequest NONE = new TaskRequest(null, null, null);
}
