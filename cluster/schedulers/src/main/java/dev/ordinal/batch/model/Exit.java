package dev.ordinal.batch.model;

import com.google.common.base.Ascii;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.MainContainer;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a job keeps of an ended attempt. It outlives the row of the task.
 *
 * @param at null in the archive of a large job, which stores equal tasks once
 * @param code that of the main container; null: it has none
 * @param reason why the task has stopped; null: its program has exited, or it never started
 */
@RecordBuilder
public record Exit(@Nullable Moment at, @Nullable Integer code, @Nullable String reason)
    implements ExitBuilder.With {
  private static final int REASON_MAX = 200;

  public static Exit of(Task stopped, TaskDefinition definition) {
    String main = MainContainer.of(definition).name();
    Task.Progress progress = stopped.progress();
    String reason = Objects.requireNonNullElse(progress.stoppedReason(), Task.CONTAINER_EXITED);
    return new Exit(
        progress.stoppedAt(),
        progress.containers().stream()
            .filter(each -> each.name().equals(main))
            .findAny()
            .map(Container::exitCode)
            .orElse(null),
        reason.equals(Task.CONTAINER_EXITED) ? null : Ascii.truncate(reason, REASON_MAX, "..."));
  }

  public boolean wasStoppedByScheduler() {
    return reason != null && reason.startsWith(Job.STOPPED_BY_SCHEDULER);
  }
}
