package dev.ordinal.manager.usage;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import java.util.Objects;

/**
 * The sums of the attempts whose use is known. An attempt counts only for the resources that were
 * measured.
 *
 * @param used resources times milliseconds
 * @param allocated what the same attempts had asked for
 * @param millis how long they lasted; 0: the use of that resource is unknown
 */
public record MeasuredUse(Resources used, Resources allocated, Resources millis) {
  public static final MeasuredUse NONE =
      new MeasuredUse(Resources.NONE, Resources.NONE, Resources.NONE);

  /** Returns a part of an attempt. Its use is spread evenly from its launch to its end. */
  static MeasuredUse of(Task task, Resources size, long partMillis) {
    TaskTotals totals = TaskTotals.of(task);
    if (totals.equals(TaskTotals.UNKNOWN)) {
      return NONE;
    }
    Moment start = Objects.requireNonNullElse(task.progress().startedAt(), task.createdAt());
    long runMillis = Math.max(0, task.stoppedMillis() - start.millis());
    double part = (double) partMillis / (task.stoppedMillis() - task.createdAt().millis());
    Resources millis =
        Resources.from(kind -> totals.over(runMillis, kind).isPresent() ? partMillis : 0);
    return new MeasuredUse(
        Resources.from(kind -> Math.round(part * totals.over(runMillis, kind).orElse(0L))),
        Resources.from(kind -> size.get(kind) * millis.get(kind)),
        millis);
  }

  MeasuredUse plus(MeasuredUse other) {
    return new MeasuredUse(
        used.plus(other.used), allocated.plus(other.allocated), millis.plus(other.millis));
  }
}
