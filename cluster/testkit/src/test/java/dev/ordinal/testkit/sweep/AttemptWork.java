package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobState.Status;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Jobs without retries, submissions and requests that wait. A name says how its program behaves.
 * All programs exit with 0 when they are stopped.
 */
final class AttemptWork {
  static final String SCHEDULER = "mine";

  private static final String CORRECT = "correct";
  private static final String CRASHES = "crashes";
  private static final String NO_IMAGE = "no-image";
  private static final String ENDLESS = "endless";
  private static final List<String> KINDS =
      List.of(CORRECT, CORRECT, CORRECT, CORRECT, CRASHES, NO_IMAGE, ENDLESS);
  private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final Programs programs;
  private final List<String> submissions = new ArrayList<>();

  /** The ARNs of the tasks of {@code RunTask}, by their names. */
  private final Map<String, String> requests = new HashMap<>();

  private final Set<String> stoppedByPerson = new HashSet<>();
  private final Map<String, Status> outcomes = new HashMap<>();
  private int count;

  AttemptWork(SimulatedCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    this.programs = new Programs(cluster);
    cluster.define("plain", 512, 100);
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "train", "containerDefinitions": [
          {"name": "train", "image": "any", "cpu": 256, "memory": 100,
           "resourceRequirements": [{"type": "GPU", "value": "0.5"}]}]}
        """);
    cluster.taskBehavior(task ->
        behavior(nameOf(task))
            .startsIn(SeededRun.upTo(3, random))
            .stopsIn(SeededRun.upTo(20, random))
            .stopsWith(0));
    cluster.always("OUTCOME", this::assertOutcomesAreTrue);
  }

  private TaskBehavior behavior(String name) {
    return switch (name.substring(0, name.lastIndexOf('-'))) {
      case CRASHES -> TaskBehavior.exitsAfter(SeededRun.upTo(20, random), 1);
      case NO_IMAGE -> TaskBehavior.failsToStart("no such image");
      case ENDLESS -> TaskBehavior.endless();
      // Some outlast the time after which they are lost.
      default -> TaskBehavior.exitsAfter(SeededRun.upTo(random.nextInt(3) == 0 ? 200 : 30, random));
    };
  }

  private static String nameOf(Task task) {
    return Objects.requireNonNull(task.overrides().containerOverrides().getFirst().environment())
        .stream()
        .filter(each -> List.of("ORDINAL_JOB", Programs.VARIABLE).contains(each.name()))
        .map(KeyValuePair::value)
        .findFirst()
        .orElseThrow();
  }

  /** Makes one random request. */
  void step() {
    String kind = KINDS.get(random.nextInt(KINDS.size()));
    String name = kind + "-" + count++;
    String family = random.nextBoolean() ? "plain" : "train";
    int precedence = random.nextInt(1, 4) * 100;
    switch (random.nextInt(8)) {
      case 0 -> stopOne();
      case 1 -> request(name, family, kind.equals(ENDLESS));
      case 2, 3 -> {
        TaskSpec spec =
            TaskSpec.NONE.withEnvironment(Programs.VARIABLE, name).withPrecedence(precedence);
        cluster.submit(
            SCHEDULER,
            name,
            Submission.of(family)
                .with(kind.equals(ENDLESS) ? spec.withTimeLimit(TIME_LIMIT) : spec));
        submissions.add(name);
      }
      default -> {
        JobSpec job =
            (random.nextBoolean()
                    ? JobSpec.gang(family, 2)
                    : JobSpec.of(family, random.nextInt(1, 4)))
                .withPrecedence(precedence);
        cluster.jobs().submit(name, kind.equals(ENDLESS) ? job.withTimeLimit(TIME_LIMIT) : job);
      }
    }
  }

  private void request(String name, String family, boolean isLimited) {
    Map<String, ?> container =
        Map.of(
            "name",
            family,
            "environment",
            List.of(Map.of("name", Programs.VARIABLE, "value", name)));
    Map<String, ?> request =
        Map.of(
            "taskDefinition",
            family,
            "overrides",
            Map.of("containerOverrides", List.of(container)),
            "tags",
            isLimited ? List.of(Map.of("key", "ordinal:time-limit", "value", "20s")) : List.of());
    requests.put(name, cluster.call("RunTask", request).at("/tasks/0/taskArn").asString());
  }

  private void stopOne() {
    List<Task> running = cluster.running();
    if (!running.isEmpty()) {
      Task task = running.get(random.nextInt(running.size()));
      stoppedByPerson.add(nameOf(task));
      cluster.call("StopTask", Map.of("task", task.id()));
    }
  }

  /** An outcome never changes, and a success is one of every task. */
  private void assertOutcomesAreTrue(Catalog seen) {
    for (JobState job : JobRows.all(seen, "").filter(each -> each.job().isOver()).toList()) {
      String name = job.job().name();
      assertThat(outcomes.computeIfAbsent(name, _ -> job.status()))
          .as(name)
          .isEqualTo(job.status());
      if (job.status() == Status.SUCCEEDED) {
        assertThat(IntStream.range(0, job.job().request().count()))
            .as("the tasks of job:%s, which has succeeded", name)
            .allMatch(number -> programs.finished(name, number) > 0, "has run to its end");
      }
    }
  }

  /** Must pass some time after the last random fault. */
  void assertAllHasEnded(Catalog seen) {
    assertThat(
            JobRows.all(seen, "").filter(job -> !job.job().isOver()).map(job -> job.job().group()))
        .isEmpty();
    assertThat(new TaskQueue(cluster.name(), SCHEDULER).waiting(seen)).isEmpty();
    assertThat(seen.all(new Shelf<>("attempts", Object.class))).isEmpty();
    assertThat(
            seen.tasks(cluster.name())
                .filter(task -> !task.value().progress().isStopped())
                .map(task -> task.value().id()))
        .isEmpty();
  }

  /** Asks the API, which also knows the requests that wait. */
  boolean haveRequestsEnded() {
    return requests.values().stream()
        .sorted()
        .map(arn -> cluster.call("DescribeTasks", Map.of("tasks", List.of(arn))))
        .allMatch(answer -> answer.at("/tasks/0/lastStatus").asString().equals("STOPPED"));
  }

  /** A submission or a request has one task that decides its outcome. */
  void assertOneOutcome(Catalog seen) {
    List<Task> tasks = seen.tasks(cluster.name()).map(Versioned::value).toList();
    for (String name : submissions) {
      assertThat(tasks.stream().filter(task -> nameOf(task).equals(name)).map(AttemptEnd::of))
          .as("the attempts of %s", name)
          .filteredOn(end -> !end.isInterruption())
          .singleElement()
          .matches(
              end -> !end.isSuccess() || programs.finished(name, 0) > 0,
              "succeeds only at its own end");
    }
    requests
        .keySet()
        .forEach(name ->
            assertThat(tasks.stream().filter(task -> nameOf(task).equals(name)))
                .as(name)
                .hasSizeLessThan(2));
  }

  void assertCorrectWorkHasSucceeded(Catalog seen) {
    JobRows.all(seen, CORRECT)
        .filter(job -> !stoppedByPerson.contains(job.job().name()))
        .forEach(job ->
            assertThat(job.status())
                .as("%s: %s", job.job().group(), job.job().end())
                .isEqualTo(Status.SUCCEEDED));
    submissions.stream()
        .filter(name -> name.startsWith(CORRECT) && !stoppedByPerson.contains(name))
        .forEach(name -> assertThat(programs.finished(name, 0)).as(name).isPositive());
  }
}
