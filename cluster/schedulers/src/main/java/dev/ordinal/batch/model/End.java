package dev.ordinal.batch.model;

import dev.ordinal.manager.model.Moment;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** How and why a job ended. */
@RecordBuilder
public record End(Result result, String reason, Moment at) implements EndBuilder.With {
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

  /** Returns the end that came first. Of two at the same time, that is this one. */
  public End orEarlier(@Nullable End other) {
    return other != null && other.at.millis() < at.millis() ? other : this;
  }
}
