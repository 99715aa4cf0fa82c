package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class TaskEndTest {
  /** A task whose container job has exited, and whose container web is in {@code status}. */
  private static TaskEnd task(String status, int jobExit) {
    String ofStopped = status.equals("STOPPED") ? ", 'exitCode': 0" : "";
    String json =
        """
        {'taskArn': 'task/1', 'lastStatus': '%1$s', 'stopCode': 'EssentialContainerExited',
         'containers': [{'name': 'job', 'lastStatus': 'STOPPED', 'exitCode': %2$d},
                        {'name': 'web', 'lastStatus': '%1$s'%3$s}]}
        """
            .formatted(status, jobExit, ofStopped);
    return new TaskEnd(JsonMapper.shared().readTree(json.replace('\'', '"')));
  }

  @Test
  void aServiceThatEndsAndStopsTheOthersIsAFailureEvenIfAllExitWithZero() {
    assertThat(task("STOPPED", 0).isFailure(List.of("job", "web"))).isTrue();
    assertThat(task("STOPPED", 0).explanation()).contains("'essential: false'");
  }

  @Test
  void theOnlyEssentialContainerDecides() {
    assertThat(task("STOPPED", 0).isFailure(List.of("job"))).isFalse();
    assertThat(task("STOPPED", 1).isFailure(List.of("job"))).isTrue();
  }

  @Test
  void aContainerThatFailedInARunningTaskIsAFailure() {
    assertThat(task("RUNNING", 0).isFailure(List.of("web"))).isFalse();
    assertThat(task("RUNNING", 3).isFailure(List.of("web"))).isTrue();
    assertThat(task("RUNNING", 3).explanation()).contains("(job exited with 3)");
  }
}
