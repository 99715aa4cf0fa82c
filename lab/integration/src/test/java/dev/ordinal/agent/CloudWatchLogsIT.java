package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.LoggingCluster;
import dev.ordinal.manager.testing.EcsClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Timeout(180)
class CloudWatchLogsIT {
  private static final List<String> LINES =
      IntStream.rangeClosed(1, 12).mapToObj(Integer::toString).toList();

  @TempDir private static Path folder;
  private static LoggingCluster cluster;
  private static String first;
  private static String second;

  @BeforeAll
  static void start() throws Exception {
    cluster = new LoggingCluster(folder);
    cluster.define("app", "seq 12");
    cluster.define("unused", "true");
    first = "p/main/" + cluster.awaitStopped(cluster.run("app"));
    second = "p/main/" + cluster.awaitStopped(cluster.run("app"));
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  private static JsonNode call(String operation, String fields) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(cluster.endpoint())
            .header("X-Amz-Target", "Logs_20140328." + operation)
            .POST(HttpRequest.BodyPublishers.ofString("{" + fields.replace('\'', '"') + "}"))
            .build();
    return EcsClient.json(cluster.http().send(request).body());
  }

  /** The values of a field on all pages, until the token is missing or repeated. */
  private static List<String> paged(String operation, String fields, String token, String field)
      throws Exception {
    List<String> values = new ArrayList<>();
    String used = "";
    while (true) {
      JsonNode page = call(operation, fields + used);
      assertThat(page.has("__type")).as(page.toString()).isFalse();
      values.addAll(page.findValuesAsString(field));
      String next = ", 'nextToken': '%s'".formatted(page.path(token).asString(""));
      if (!page.has(token) || next.equals(used)) {
        return values;
      }
      used = next;
    }
  }

  @Test
  void aGroupIsCreatedBeforeItsStreams() throws Exception {
    JsonNode stream = call("DescribeLogStreams", "'logGroupName': 'app'").at("/logStreams/0");
    assertThat(call("DescribeLogGroups", "").at("/logGroups/0/creationTime").asLong())
        .isBetween(1L, stream.path("creationTime").asLong());
  }

  @Test
  void aLogGroupIsNotAmongTheFieldsWithoutEffect() {
    String task = "{'tasks': ['%s']}".formatted(first.replace("p/main/", ""));
    assertThat(cluster.ecs().call("DescribeTasks", task).at("/tasks/0/attributes").toString())
        .contains("ordinal.no-effect")
        .doesNotContain("logConfiguration");
  }

  @Test
  void groupsAndStreamsAreListedInPages() throws Exception {
    assertThat(paged("DescribeLogGroups", "'limit': 1", "nextToken", "logGroupName"))
        .containsExactly("app", "unused");
    assertThat(paged("DescribeLogGroups", "'logGroupNamePrefix': 'u'", "nextToken", "logGroupName"))
        .containsExactly("unused");
    String latest =
        "'logGroupName': 'app', 'orderBy': 'LastEventTime', 'descending': true, 'limit': 1";
    assertThat(paged("DescribeLogStreams", latest, "nextToken", "logStreamName"))
        .containsExactly(second, first);
  }

  @Test
  void aStreamIsReadForwardsAndBackwards() throws Exception {
    String stream = "'logGroupName': 'app', 'logStreamName': '%s', 'limit': 5".formatted(first);
    assertThat(
            paged(
                "GetLogEvents", stream + ", 'startFromHead': true", "nextForwardToken", "message"))
        .isEqualTo(LINES);
    assertThat(paged("GetLogEvents", stream, "nextBackwardToken", "message"))
        .containsExactly("8", "9", "10", "11", "12", "3", "4", "5", "6", "7", "1", "2");
    long time = call("GetLogEvents", stream).at("/events/0/timestamp").asLong();
    assertThat(call("GetLogEvents", stream + ", 'endTime': " + time).path("events")).isEmpty();
    assertThat(call("GetLogEvents", stream + ", 'startTime': " + time).path("events")).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 12, 24, 10_000})
  void aSearchHasEachEventOnceWhateverTheSizeOfItsPages(int limit) throws Exception {
    assertThat(
            paged(
                "FilterLogEvents",
                "'logGroupName': 'app', 'limit': " + limit,
                "nextToken",
                "message"))
        .isEqualTo(Stream.of(LINES, LINES).flatMap(List::stream).toList());
  }

  @Test
  void aSearchSelectsByPatternStreamAndTime() throws Exception {
    String group = "'logGroupIdentifier': 'arn:aws:logs:us-east-1:012345678910:log-group:app:*'";
    String some = group + ", 'filterPattern': '1 -2', 'logStreamNames': ['%s']".formatted(second);
    JsonNode found = call("FilterLogEvents", some);
    assertThat(found.findValuesAsString("message")).containsExactly("1", "10", "11");
    long time = found.at("/events/0/timestamp").asLong();
    String moment = ", 'startTime': %1$d, 'endTime': %1$d".formatted(time);
    assertThat(call("FilterLogEvents", group + moment).findValuesAsString("logStreamName"))
        .containsOnly(second);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          PutLogEvents       | ""                                          | not offer PutLogEvents
          FilterLogEvents    | 'logGroupName': 'none'                      | ResourceNotFound
          FilterLogEvents    | ""                                          | either logGroupName
          FilterLogEvents    | 'logGroupName': 'app', 'nextToken': 'x'     | nextToken is invalid
          FilterLogEvents    | 'logGroupName': 'app', 'limit': 0           | from 1 to 10000
          FilterLogEvents    | 'logGroupName': 'app', 'startTime': -1      | not negative
          GetLogEvents       | 'logGroupName': 'app', 'logStreamName': 'x' | ResourceNotFound
          GetLogEvents       | 'logGroupName': 'app'                       | logStreamName
          DescribeLogStreams | 'logGroupName': 'app', 'orderBy': 'Size'    | not Size
          """)
  void aRequestThatCannotBeServedSaysWhy(String operation, String fields, String reason)
      throws Exception {
    assertThat(call(operation, fields).toString()).contains("__type", reason);
  }

  @Test
  void aLaterPageSaysThatAnAgentHasLeft() throws Exception {
    String search = "'logGroupName': 'app', 'limit': 15";
    String token = call("FilterLogEvents", search).path("nextToken").asString();
    cluster.stopAgent();
    try {
      assertThat(
              call("FilterLogEvents", search + ", 'nextToken': '%s'".formatted(token)).toString())
          .contains("is not connected");
    } finally {
      cluster.startAgent();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Logs_20140328.DescribeLogGroups",
        "AmazonEC2ContainerServiceV20141113.ListClusters"
      })
  void aWebPageCannotCallAManagerWithoutKeys(String target) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(cluster.endpoint())
            .header("X-Amz-Target", target)
            .header("Origin", "http://site.example")
            .POST(HttpRequest.BodyPublishers.ofString("{}"))
            .build();
    HttpResponse<String> answer = cluster.http().send(request);
    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.body()).contains("Origin");
  }
}
