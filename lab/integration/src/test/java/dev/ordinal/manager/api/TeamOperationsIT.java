package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import dev.ordinal.manager.model.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The team vision tries every operation on the work of the team speech. */
class TeamOperationsIT {
  private static final Path RULES = Path.of("src/test/resources/team-rules.txt");

  /** The word in the commands and variables of speech, and the signs of its output. */
  private static final Pattern PRIVATE = Pattern.compile("sesame|c is ready|firstEventTimestamp");

  private static final Pattern DENIED = Pattern.compile("may not |AccessDenied");

  @TempDir private Path folder;

  private final Map<String, String> names = new HashMap<>();
  private final SoftAssertions softly = new SoftAssertions();

  /** The file of rules explains them. */
  private enum Rule {
    SETUP,
    OWNER,
    OPERATOR,
    HIDDEN,
    OPEN,
    LOCAL
  }

  private record Line(Rule rule, String operation, String input) {}

  private static List<Line> lines() throws IOException {
    return Files.readAllLines(RULES).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> Splitter.on('|').trimResults().splitToList(line + "|"))
        .flatMap(cells ->
            Splitter.on(", ")
                .splitToStream(cells.get(1))
                .map(name -> new Line(Rule.valueOf(cells.getFirst()), name, cells.get(2))))
        .toList();
  }

  @Test
  void everyOperationHasARuleAndKeepsIt() throws Exception {
    try (TwoTeams cluster = new TwoTeams(folder)) {
      assertThat(lines().stream().filter(line -> line.rule != Rule.SETUP).map(Line::operation))
          .as("state the rule of each operation in " + RULES)
          .hasSameElementsAs(cluster.operations());
      fill(cluster);
      for (Line line : lines()) {
        check(cluster, line);
      }
      checkEvents(cluster);
      softly
          .assertThat(
              cluster.call("admin", "cluster changes", "--caller vision --kind change,shell"))
          .contains("no record");
      softly
          .assertThat(cluster.call("admin", "cluster changes", "--caller vision --resource web"))
          .contains("DeleteService");
      for (Line line : lines()) {
        if (line.rule == Rule.OWNER) {
          softly
              .assertThat(call(cluster, "speech", line))
              .as("speech: %s", line)
              .doesNotContainPattern(DENIED);
        }
      }
      softly
          .assertThat(cluster.call("admin", "cluster changes", "--limit 1000 --json"))
          .contains("SHELL", "cluster secret put")
          .doesNotContainPattern(PRIVATE);
      softly.assertAll();
    }
  }

  private void check(TwoTeams cluster, Line line) throws Exception {
    if (line.rule == Rule.SETUP || line.rule == Rule.LOCAL) {
      return;
    }
    var answer = softly.assertThat(call(cluster, "vision", line)).as("vision: %s", line);
    if (line.rule == Rule.OWNER || line.rule == Rule.OPERATOR) {
      answer.containsPattern(DENIED);
    } else if (line.rule == Rule.OPEN) {
      answer
          .doesNotContainPattern(PRIVATE)
          .doesNotContainPattern(DENIED)
          .doesNotContain("exit code 2");
    } else {
      answer.doesNotContainPattern(PRIVATE);
      softly
          .assertThat(call(cluster, "speech", line))
          .as("speech: %s", line)
          .containsPattern(PRIVATE);
    }
  }

  private void checkEvents(TwoTeams cluster) throws Exception {
    for (String team : List.of("vision", "speech")) {
      try (Stream<String> events = cluster.events(team)) {
        String event = events.filter(line -> line.contains("job:train")).findFirst().orElseThrow();
        softly.assertThat(PRIVATE.matcher(event).find()).as(event).isEqualTo(team.equals("speech"));
      }
      String queued =
          await()
              .atMost(Duration.ofMinutes(3))
              .until(
                  () ->
                      cluster.call(
                          team, "sqs:ReceiveMessage", "'QueueUrl':'all','MaxNumberOfMessages':10"),
                  text -> text.contains("job:train"));
      softly.assertThat(PRIVATE.matcher(queued).find()).as(queued).isEqualTo(team.equals("speech"));
    }
    softly.assertThat(cluster.send("vision", "GET /webhooks", "", "")).containsPattern(DENIED);
  }

  private String call(TwoTeams cluster, String key, Line line) throws Exception {
    String input =
        Pattern.compile("\\$[A-Z]+")
            .matcher(line.input)
            .replaceAll(name -> Objects.requireNonNull(names.get(name.group()), name.group()));
    return cluster.call(key, line.operation, input);
  }

  private void fill(TwoTeams cluster) throws Exception {
    names.put(
        "$FILE",
        Files.writeString(
                folder.resolve("jobs"), "{\"name\": \"ended\", \"definition\": \"common\"}")
            .toString());
    cluster.call("vision", "sqs:GetQueueUrl", "'QueueName':'all'");
    for (Line line : lines()) {
      if (line.rule == Rule.SETUP) {
        String answer = call(cluster, "speech", line);
        assertThat(answer).as(line.toString()).doesNotContain("Exception");
        remember("$JOB", "jobId", answer);
        remember("$TARGET", "ScalableTargetARN", answer);
        Pattern.compile("(ns|srv)-\\w{16}")
            .matcher(answer)
            .results()
            .forEach(id -> names.put("$" + id.group(1).toUpperCase(Locale.ROOT), id.group()));
      }
    }
    names.put("$TASK", running(cluster, "job:train").taskArn());
    names.put("$ID", running(cluster, "job:train").id());
    Task served = running(cluster, "service:web");
    names.put("$SERVED", served.id());
    names.put("$INSTANCE", served.containerInstanceArn());
    JsonNode deployment =
        JsonMapper.shared()
            .readTree(cluster.call("speech", "ListServiceDeployments", "'service':'web'"))
            .requiredAt("/serviceDeployments/0");
    names.put("$SERVICE", deployment.required("serviceArn").asString());
    names.put("$DEPLOYMENT", deployment.required("serviceDeploymentArn").asString());
    names.put("$REVISION", deployment.required("targetServiceRevisionArn").asString());
  }

  private static Task running(TwoTeams cluster, String group) {
    return await()
        .atMost(Duration.ofMinutes(3))
        .until(
            () ->
                cluster.store().latest().liveTasks("default", group).stream()
                    .filter(Task::isRunning)
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  private void remember(String name, String field, String answer) {
    if (answer.contains(field)) {
      names.put(name, JsonMapper.shared().readTree(answer).required(field).asString());
    }
  }
}
