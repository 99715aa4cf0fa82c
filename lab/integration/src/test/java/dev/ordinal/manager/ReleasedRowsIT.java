package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A store with the rows that release 0.2.0 wrote: two clusters with a service {@code api} each, an
 * instance, and a running task that was started with the token {@code night}.
 */
class ReleasedRowsIT {
  private static final String ARN = "arn:aws:ecs:us-east-1:000000000000:";
  private static final String HOST =
      ARN + "container-instance/ecf879fa-8c49-3d71-aebe-0ef22ff967b6";
  private static final String TASK = ARN + "task/fded6bb9-30c8-3e8f-9d80-91a182d0d941";

  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static FakeInstance instance;

  @BeforeAll
  static void start() throws IOException {
    manager = TestManager.start(folder);
    Transaction.Builder rows = Transaction.blind();
    Resources.readLines(
            Resources.getResource(ReleasedRowsIT.class, "rows-0.2.0.jsonl"), StandardCharsets.UTF_8)
        .forEach(line -> rows.operation(write(EcsClient.json(line))));
    try (OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).build()) {
      assertThat(client.commit(rows.build())).isInstanceOf(Outcome.Committed.class);
    }
    ecs = new EcsClient(manager.port());
    instance = new FakeInstance(manager.port(), "default", HOST);
  }

  private static Operation write(JsonNode row) {
    Key key = Key.of(row.at("/key/text").asString());
    JsonNode counter = row.path("counter");
    return counter.isMissingNode()
        ? Operation.put(key, Value.of(row.at("/value/text").asString("")))
        : Operation.createCounter(
            key,
            new Counter(
                counter.path("value").asLong(),
                counter.path("low").asLong(),
                counter.path("high").asLong()));
  }

  @AfterAll
  static void stop() {
    instance.close();
    manager.close();
  }

  @Test
  void arnsStayShortUntilTheAccountSettingIsChanged() {
    ecs.call("CreateCluster", "{'clusterName': 'third'}");
    assertThat(instance.arn()).isEqualTo(HOST);
    assertThat(ecs.run("{'taskDefinition': 'job'}")).matches(".*:task/[^/]+");
    ecs.call("PutAccountSettingDefault", "{'name': 'taskLongArnFormat', 'value': 'enabled'}");
    JsonNode task = ecs.call("RunTask", "{'taskDefinition': 'job'}").at("/tasks/0");
    assertThat(task.path("taskArn").asString()).matches(".*:task/default/[^/]+");
    assertThat(task.path("containerInstanceArn").asString()).isEqualTo(HOST);
    List<String> paged = new ArrayList<>();
    String next = "";
    for (int page = 0; page < 3; page++) {
      JsonNode listed =
          ecs.call("ListTasks", "{'maxResults': 1, 'nextToken': '%s'}".formatted(next));
      paged.add(listed.at("/taskArns/0").asString());
      next = listed.path("nextToken").asString("");
    }
    assertThat(paged).doesNotHaveDuplicates().contains(TASK, task.path("taskArn").asString());
  }

  @Test
  void anOldTaskIsDescribedReportedOnAndNotStartedAgain() {
    assertThat(ecs.run("{'taskDefinition': 'job', 'clientToken': 'night'}")).isEqualTo(TASK);
    ecs.call(
        "SubmitContainerStateChange",
        "{'task': '%s', 'containerName': 'main', 'runtimeId': 'c0'}".formatted(TASK));
    JsonNode task =
        ecs.call(
                "DescribeTasks",
                "{'tasks': ['%s']}".formatted(TASK.replace("task/", "task/default/")))
            .at("/tasks/0");
    assertThat(task.toString()).contains(TASK, "EC2", "UNKNOWN", "c0");
  }

  @Test
  void aShortArnIsTaggedUnlessTwoServicesHaveIt() {
    String tag = "{'resourceArn': '%s', 'tags': [{'key': 'team'}]}";
    ecs.call("TagResource", tag.formatted(TASK));
    assertThat(ecs.error("TagResource", tag.formatted(ARN + "service/api")))
        .contains("[default, other]", "long ARN");
    ecs.call("TagResource", tag.formatted(ARN + "service/other/api"));
    String list = "{'resourceArn': '%sservice/%s/api'}";
    assertThat(ecs.call("ListTagsForResource", list.formatted(ARN, "other")).path("tags"))
        .hasSize(1);
    assertThat(ecs.call("ListTagsForResource", list.formatted(ARN, "default")).path("tags"))
        .isEmpty();
  }
}
