package dev.ordinal.batch.model;

import dev.ordinal.manager.model.Moment;

/** How and why a job ended. */
public record End(Result result, String reason, Moment at) {
  /** The result of a job. */
  public enum Result {
    /** All its tasks have succeeded. */
    SUCCEEDED,
    /** One of its tasks failed too often. */
    FAILED,
    CANCELLED,
    /** It was not done before its deadline. */
    LATE
  }
}
