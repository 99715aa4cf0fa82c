package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class TaskTableTest {
  @Test
  void theReasonForAStopMakesNoRowOfItsOwn() {
    TaskTable table =
        new TaskTable(
            List.of(
                JsonMapper.shared()
                    .readTree(
                        """
                        {"taskArn": "task/1", "taskDefinitionArn": "task-definition/web:1",
                          "stoppedReason": "done\\n0f0f/bank   RUNNING\\u001b[2J\\u202e",
                          "containers": [{"name": "a", "lastStatus": "STOPPED"}]}
                        """)));
    assertThat(table.lines())
        .hasSize(2)
        .last()
        .asString()
        .contains("Reason: done\\x0a0f0f/bank", "\\x1b[2J\\xe2\\x80\\xae");
  }
}
