package dev.ordinal.replay.source;

import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.trace.SharingSettings;
import dev.ordinal.replay.trace.Trace;

/** A span of a real cluster: its trace, and what its own schedulers made of it. */
public record RecordedSpan(Trace trace, RunHistory actual, SharingSettings sharing) {
  /** The name of the real run. */
  public static final String ACTUAL = "actual";
}
