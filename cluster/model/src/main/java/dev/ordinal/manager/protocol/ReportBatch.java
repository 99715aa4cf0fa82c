package dev.ordinal.manager.protocol;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reports about several tasks, in one call.
 *
 * @param reports those of one task are in their order, and are stored as one change
 */
public record ReportBatch(String cluster, List<Entry> reports) {
  public static final String OPERATION = "SubmitTaskStateChanges";
  public static final int REPORTS_MAX = 1_000;

  public ReportBatch {
    reports = List.copyOf(reports);
  }

  /** A report about the task with this ARN. That of its end has what it has used. */
  public record Entry(
      String task, @JsonUnwrapped TaskReport report, @Nullable TaskTotals ordinalUsed) {}

  /**
   * The manager's answer.
   *
   * @param failed the tasks whose reports are not stored
   */
  public record Answer(List<String> failed) {
    public Answer {
      failed = List.copyOf(failed);
    }
  }
}
