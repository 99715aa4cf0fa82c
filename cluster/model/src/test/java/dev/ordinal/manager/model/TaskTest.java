package dev.ordinal.manager.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.json.Times;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskTest {
  private static final TaskReport STOPPED = new TaskReport(TaskStatus.STOPPED, null, List.of());

  @Test
  void aTaskSaysWhoEndedIt() {
    Task.Progress begun = Task.Progress.begun(List.of());
    Task.Progress runs =
        begun.after(new TaskReport(TaskStatus.RUNNING, null, List.of()), new Moment(1));
    assertThat(
            List.of(
                begun.after(STOPPED, new Moment(2)),
                runs.after(STOPPED, new Moment(2)),
                runs.toStop("by hand").after(STOPPED, new Moment(2)),
                runs.toStop(Task.STOPPED_BY_SCHEDULER + " any").after(STOPPED, new Moment(2))))
        .map(progress -> Times.SECONDS.mapper().valueToTree(progress).path("stopCode").asString())
        .containsExactly(
            "TaskFailedToStart",
            "EssentialContainerExited",
            "UserInitiated",
            "ServiceSchedulerInitiated");
  }

  @ParameterizedTest
  @CsvSource({
    "Essential container in task exited, true",
    "Scaling activity initiated by (deployment ecs-svc/1), false",
  })
  void whereThatWasNotKeptTheReasonTells(String reason, boolean byItself) {
    String stored =
        """
        {"lastStatus": "STOPPED", "desiredStatus": "STOPPED", "stoppedReason": "%s"}
        """
            .formatted(reason);
    assertThat(Times.MILLIS.mapper().readValue(stored, Task.Progress.class).hasEndedByItself())
        .isEqualTo(byItself);
  }
}
