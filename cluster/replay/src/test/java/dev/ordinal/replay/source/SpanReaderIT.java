package dev.ordinal.replay.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.JobPolicy;
import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.proto.scheduler.v1.Job.Phase;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.play.Conditions;
import dev.ordinal.replay.play.Contender;
import dev.ordinal.replay.play.Planner;
import dev.ordinal.replay.play.Player;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.terminal.MomentArgument;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A simulated cluster with the shipped schedulers writes the journal that is read here. */
class SpanReaderIT {
  private final SimulatedCluster cluster = SimulatedCluster.start();
  private final Jobs jobs = new Jobs(cluster.store(), cluster::now);

  @BeforeEach
  void addRoomForOneTask() {
    var _ = cluster.addInstances(1, 1_000, 1_000);
    var _ = cluster.define("work", 1_000, 100);
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(20)));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void theSameSchedulerRepeatsWhatHappenedToJobs() {
    var _ = jobs.change(cluster.name(), usual -> new Queue(true, 60, true, usual.weights()));
    submit("old", 2, 0);
    pass(10);

    RecordedSpan span =
        record(() -> {
          pass(15);
          submit("urgent", 1, 9);
          submit("cancelled", 150, -1);
          pass(1);
          var _ = jobs.cancel("cancelled");
          pass(50);
        });

    assertThat(lines(span.actual()))
        .containsExactly(
            "job:old at 0 pinned: 0-10",
            "share:old at 0: 10-15 35-55",
            "share:urgent at 15: 15-35");
    assertThat(span.trace().notes().getLast()).contains("withdrawn", "150");
    assertThat(
            lines(
                new Player(span.trace(), Conditions.PLAIN, 1, _ -> {})
                    .play("batch", List.of(new Contender.Batch("batch", true)))))
        .isEqualTo(lines(span.actual()));
  }

  @Test
  void aServiceWaitsFromItsShortfallAndKeepsItsConstraintsAndPorts() {
    cluster.taskBehavior(_ -> TaskBehavior.endless());
    var _ =
        cluster.call(
            "RegisterTaskDefinition",
            """
            {"family": "web", "containerDefinitions": [{"name": "web", "image": "web", "memory": 10,
              "portMappings": [{"containerPort": 80, "hostPort": 80}]}]}
            """);

    RecordedSpan span =
        record(() -> {
          var _ =
              cluster.call(
                  "CreateService",
                  """
                  {"serviceName": "web", "taskDefinition": "web", "desiredCount": 2,
                      "placementConstraints":
                    [{"type": "memberOf", "expression": "attribute:rack == b"}]}
                  """);
          pass(10);
          var _ = cluster.addInstance(InstanceSpec.of(1_000, 1_000).withAttribute("rack", "b"));
          pass(10);
        });

    assertThat(lines(span.actual())).containsExactly("service:web at 0: 10-", "service:web at 0:");
    assertThat(
            lines(
                new Player(span.trace(), Conditions.PLAIN, 1, _ -> {})
                    .play("random", List.of(Contender.shipped("random", span.trace())))))
        .isEqualTo(lines(span.actual()));
  }

  @Test
  void aRowThatBecomesAJobKeepsItsArrival() {
    RecordedSpan span =
        record(() -> {
          cluster.submit("mine", "one", Submission.of("work"));
          pass(10);
          var _ =
              cluster
                  .jobs()
                  .schedule(
                      "mine",
                      state -> {
                        JobPlan plan = new JobPlan();
                        state.jobs(Phase.WAITING).forEach(plan::start);
                        return plan;
                      });
          pass(40);
        });

    assertThat(lines(span.actual()))
        .singleElement()
        .asString()
        .matches("scheduler:mine at 0: 1\\d-3\\d");
    assertThat(span.trace().notes()).noneMatch(note -> note.contains("withdrawn"));
  }

  @Test
  void aQueuedTaskArrivesWithItsRowAndABadRowIsNamed() {
    var _ =
        cluster.schedule(
            "mine",
            Policy.ofWaiting(
                (_, waiting) -> waiting.stream().map(task -> task.run(Choice.by())).toList()));

    RecordedSpan span =
        record(() -> {
          var _ = cluster.call("RunTask", Map.of("taskDefinition", "work"));
          pass(5);
          cluster
              .store()
              .update(draft -> {
                new TaskQueue(cluster.name(), "mine")
                    .put(
                        draft,
                        "one",
                        Submission.of("work").with(TaskSpec.NONE.withTag("qos", "LS")));
                draft.put(new Shelf<>("jobs", String.class), "bad", "no job");
              });
          pass(40);
        });

    assertThat(lines(span.actual())).containsExactly("family:work at 0: 0-20", "LS at 5: 20-40");
    assertThat(span.trace().notes()).singleElement().asString().contains("ecs/jobs/bad");
  }

  @Test
  void aPolicyRepeatsItsOwnPastWithItsTagsGangsLimitsAndCheckpoints() {
    JobPolicy byEstimate =
        state ->
            JobPlan.arrange(
                state,
                state.jobs().stream()
                    .sorted(
                        Comparator.comparingDouble(
                            job -> Double.parseDouble(job.getTagsOrDefault("duration", "3600"))))
                    .toList());
    var _ = cluster.define("half", 500, 100);
    var _ = cluster.jobs().schedule("mine", byEstimate);
    cluster.shares().setMinRunTime(Duration.ofSeconds(8));
    JobSpec job = JobSpec.of("work", 1).withScheduler("mine");
    RecordedSpan span =
        record(
            Duration.ZERO,
            () -> {
              cluster
                  .jobs()
                  .submit("gang", JobSpec.gang("half", 2).withScheduler("mine").withShare("gang"));
              pass(5);
              cluster
                  .jobs()
                  .submit(
                      "limited",
                      job.withTag("duration", "200").withTimeLimit(Duration.ofSeconds(10)));
              cluster.jobs().submit("first", job.withTag("duration", "100"));
              pass(70);
            });

    RunHistory again =
        new Player(span.trace(), new Conditions(span.sharing(), Duration.ZERO, false), 1, _ -> {})
            .play("mine", List.of(new Contender.OfPlanner("mine", () -> Planner.of(byEstimate))));

    assertThat(span.actual().tasks()).map(each -> each.attempts().size()).containsExactly(2, 1, 1);
    assertThat(span.actual().tasks())
        .map(TaskHistory::hasTimedOut)
        .containsExactly(false, true, false);
    // Only the real run has latencies.
    assertThat(again.tasks())
        .usingRecursiveComparison()
        .withEqualsForType((one, other) -> Math.abs(one - other) < 2_500, Long.class)
        .isEqualTo(span.actual().tasks());
  }

  private void submit(String name, int count, int priority) {
    var _ =
        jobs.submit(
            name,
            JobRequest.builder(cluster.name(), "work")
                .count(count)
                .priority(priority)
                .share(name)
                .build());
  }

  private void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private RecordedSpan record(Runnable events) {
    return record(null, events);
  }

  private RecordedSpan record(@Nullable Duration restartCost, Runnable events) {
    Snapshot before = cluster.client().snapshot();
    SequencedMap<StoreMoment, List<Change>> journal = new LinkedHashMap<>();
    JournalSource source =
        new Recording(
            moment(before.order()), before.scan(KeyRange.prefix("ecs/")).toList(), journal);
    cluster.onCommit(record -> journal.put(moment(record.order()), record.changes()));
    events.run();
    return new SpanReader(
            cluster.name(),
            new MomentArgument.AtOrder(before.order().value()),
            new MomentArgument.AtTime(cluster.now()),
            restartCost)
        .read(source, _ -> {});
  }

  private StoreMoment moment(OrderId order) {
    return new StoreMoment(order, Optional.of(cluster.now()));
  }

  private record Recording(
      StoreMoment first, List<Row> before, SequencedMap<StoreMoment, List<Change>> journal)
      implements JournalSource {
    @Override
    public StoreMoment last() {
      return journal.sequencedKeySet().getLast();
    }

    @Override
    public void rows(Key prefix, Consumer<Row> each) {
      before.stream().filter(row -> row.key().startsWith(prefix)).forEach(each);
    }

    @Override
    public void changes(List<Key> prefixes, BiConsumer<StoreMoment, List<Change>> each) {
      journal.forEach(each);
    }
  }

  private static List<String> lines(RunHistory run) {
    return run.tasks().stream()
        .map(each ->
            "%s at %s%s:%s"
                .formatted(
                    each.task().taskClass(),
                    second(each.task().arrival()),
                    each.task().isPinned() ? " pinned" : "",
                    each.attempts().stream()
                        .map(Attempt::held)
                        .map(held -> " " + second(held.from()) + "-" + second(held.until()))
                        .collect(Collectors.joining())))
        .toList();
  }

  private static String second(long millis) {
    return millis == Trace.NEVER ? "" : String.valueOf((millis + 300) / 1_000);
  }
}
