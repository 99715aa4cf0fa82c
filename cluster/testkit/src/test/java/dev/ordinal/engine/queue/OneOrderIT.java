package dev.ordinal.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.Jobs;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.usage.DecayedUsage;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Work keeps its order beside that of every other scheduler. Each team here has its own share. */
class OneOrderIT {
  private static final int CORE = 1_024;
  private static final Choice ANY = Choice.by(new Strategy.FirstFit());

  private final SimulatedCluster cluster = SimulatedCluster.start();
  private final Map<String, SimulatedScheduler> policies = new HashMap<>();

  enum Kind {
    JOB,
    RUN_TASK,
    WISH,
    SERVICE
  }

  static Stream<Arguments> pairs() {
    return Stream.of(Kind.values())
        .flatMap(one -> Stream.of(Kind.values()).map(other -> Arguments.of(one, other)));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void fill(int machines, int cores) {
    cluster.addInstances(machines, cores * CORE, 1 << 16);
    cluster.define("work", CORE, 16);
    ask(Kind.JOB, "filler", 100, machines * cores);
  }

  private void ask(Kind kind, String share, int precedence, int count) {
    List<?> tags =
        List.of(
            Map.of("key", "ordinal:share", "value", share),
            Map.of("key", "ordinal:precedence", "value", "" + precedence));
    switch (kind) {
      case JOB ->
          cluster
              .jobs()
              .submit(share, JobSpec.of("work", count).withShare(share).withPrecedence(precedence));
      case RUN_TASK ->
          cluster.call(
              "RunTask",
              Map.of(
                  "taskDefinition", "work", "launchType", "FARGATE", "count", count, "tags", tags));
      case WISH -> wish(share, Wish.run("w", "work", ANY).times(count).withPrecedence(precedence));
      case SERVICE ->
          cluster.call(
              "CreateService",
              Map.of(
                  "serviceName",
                  share,
                  "taskDefinition",
                  "work",
                  "desiredCount",
                  count,
                  "tags",
                  tags));
    }
    pass(1);
  }

  private void wish(String scheduler, Wish... wishes) {
    policies.put(scheduler, cluster.schedule(scheduler, (Catalog _) -> List.of(wishes)));
    pass(1);
  }

  private void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private List<Task> running(String share) {
    return cluster.running().stream()
        .filter(task -> task.entitlement().share().equals(share))
        .toList();
  }

  private void free(int tasks) {
    running("filler").stream().limit(tasks).forEach(task -> cluster.exit(task.id(), 0));
    pass(1);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void theHigherPrecedenceGoesFirstAlsoPastAReservation(Kind high, Kind low) {
    fill(1, 6);
    ask(low, "low", 0, 5);
    pass(62);
    ask(high, "high", 900, 5);

    free(1);
    free(3);
    assertThat(running("high")).hasSize(4);

    free(2);
    assertThat(running("high")).hasSize(5);
    assertThat(running("low")).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void weightsDivideTheRoomBeforeAndAfterThePatience(Kind heavy, Kind light) {
    fill(1, 12);
    cluster.jobs().setWeight("heavy", 3);
    ask(light, "light", 200, 10);
    ask(heavy, "heavy", 200, 10);

    free(4);
    assertThat(running("heavy")).hasSize(3);

    pass(62);
    for (int task = 0; task < 8; task++) {
      free(1);
    }
    assertThat(running("heavy")).hasSize(9);
    assertThat(running("light")).hasSize(3);
  }

  @ParameterizedTest
  @EnumSource
  void pastUseCountsAgainstEveryKindOfWork(Kind kind) {
    fill(1, 2);
    new Jobs(cluster.store(), cluster::now)
        .change(cluster.name(), queue -> queue.withHalfLifeDays(7));
    ask(Kind.RUN_TASK, "greedy", 200, 1);
    free(1);
    cluster.skipTo(cluster.now().plus(Duration.ofHours(5)));
    ask(kind, "greedy", 200, 2);
    ask(Kind.RUN_TASK, "modest", 200, 2);

    cluster.exit(running("greedy").getFirst().id(), 0);
    free(1);

    assertThat(running("modest")).hasSize(2);
  }

  @Test
  void aSchedulerThatReadsThePastUseLaterGetsTheSame() {
    fill(1, 1);
    pass(70);
    Moment now = new Moment(cluster.now().toEpochMilli());
    DecayedUsage early = new PastUsage().of(cluster.catalog(), cluster.name(), 1, now);
    pass(20);
    free(1);

    assertThat(new PastUsage().of(cluster.catalog(), cluster.name(), 1, now)).isEqualTo(early);
  }

  @ParameterizedTest
  @EnumSource
  void theRoomBesideAReservationThatStartsGoesToTheHigherPrecedence(Kind middle) {
    cluster.addInstances(1, 3 * CORE, 1 << 16);
    cluster.define("work", CORE, 16);
    cluster.define("whole", 3 * CORE, 16);
    cluster.define("double", 2 * CORE, 16);
    cluster.jobs().submit("filler", JobSpec.of("whole", 1).withShare("filler"));
    pass(1);
    cluster.jobs().submit("high", JobSpec.of("double", 1).withShare("high").withPrecedence(900));
    pass(62);
    ask(Kind.JOB, "low", 0, 1);
    ask(middle, "middle", 500, 1);
    policies.values().forEach(each -> each.delayMirror(Duration.ofSeconds(3)));

    free(1);
    pass(8);

    assertThat(running("high")).hasSize(1);
    assertThat(running("middle")).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void ofTwoThatCanPassAReservationTheHigherPrecedenceDoes(Kind middle) {
    fill(1, 2);
    ask(Kind.JOB, "low", 0, 1);
    pass(62);
    ask(middle, "middle", 500, 1);
    ask(Kind.WISH, "high", 900, 1);
    Objects.requireNonNull(policies.get("high")).delayMirror(Duration.ofSeconds(3));

    free(1);
    pass(8);

    assertThat(running("high")).hasSize(1);
  }

  @Test
  void aGangPassesAReservationRightAfterItHasFoundNoRoom() {
    fill(1, 2);
    cluster.jobs().submit("low", JobSpec.gang("work", 2).withShare("low").withPrecedence(0));
    pass(62);
    free(1);
    cluster.jobs().submit("high", JobSpec.gang("work", 2).withShare("high").withPrecedence(900));
    cluster.advance(Duration.ofMillis(100));

    free(1);

    assertThat(running("high")).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void workPassesAReservationWhereTheRoomIsFreeAndNotWhereATaskStillStops(int stopping) {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(20)));
    fill(2, 1);
    cluster.jobs().submit("low", JobSpec.gang("work", 2).withShare("low").withPrecedence(0));
    pass(62);
    List<Task> fillers = running("filler");
    cluster.exit(fillers.get(1 - stopping).id(), 0);
    cluster.call("StopTask", Map.of("task", fillers.get(stopping).id()));

    ask(Kind.RUN_TASK, "high", 900, 1);

    assertThat(running("high")).hasSize(1);
  }

  @Test
  void theHigherPrecedenceGoesFirstAtACeiling() {
    fill(1, 4);
    cluster.shares().setQuota("filler", new Amounts(0, 0, 0), new Amounts(4 * CORE, 1 << 20, 0));
    cluster.addInstances(1, 4 * CORE, 1 << 16);
    ask(Kind.RUN_TASK, "filler", 0, 4);
    wish("high", Wish.run("w", "work", ANY).times(4).withPrecedence(900).withShare("filler"));
    Objects.requireNonNull(policies.get("high")).delayMirror(Duration.ofSeconds(3));

    free(4);
    pass(4);

    assertThat(running("filler"))
        .hasSize(4)
        .allMatch(task -> task.entitlement().precedence() == 900);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "pause", "crash", "hang"})
  void aSchedulerThatDoesNotActBlocksNobody(String fault) {
    fill(1, 1);
    ask(Kind.WISH, "high", 900, 1);
    ask(Kind.JOB, "low", 0, 1);
    SimulatedScheduler high = Objects.requireNonNull(policies.get("high"));
    switch (fault) {
      case "stop" -> high.stop();
      case "pause" -> cluster.shares().pause("high");
      case "crash" -> high.crash();
      default -> high.delayMirror(Duration.ofMinutes(5));
    }

    free(1);
    if (fault.equals("crash") || fault.equals("hang")) {
      assertThat(cluster.call("GetDiagnosis", Map.of("name", "low")).toString())
          .contains("It waits behind scheduler:high/w.");
      pass(11);
    }

    assertThat(running("low")).hasSize(1);
  }

  @Test
  void aWishLeavesTheRoomThatItDeclinesAndKeepsItsPlaceForTheRest() {
    fill(2, 1);
    String wanted = running("filler").getLast().instanceId();
    wish(
        "high",
        Wish.run(
                "w",
                "work",
                fitting -> fitting.stream().filter(each -> each.id().equals(wanted)).findAny())
            .withPrecedence(900));
    ask(Kind.JOB, "low", 0, 2);

    free(1);
    assertThat(running("low")).hasSize(1);

    free(1);
    assertThat(running("high")).hasSize(1);
  }

  @Test
  void workThatWaitsForOtherInstancesDoesNotKeepAShareFromReserving() {
    fill(1, 2);
    cluster.addInstances(1, 4 * CORE, 1 << 16);
    cluster.define("large", 4 * CORE, 16);
    cluster.jobs().submit("stuck", JobSpec.of("large", 1).withShare("stuck"));
    pass(1);
    cluster.jobs().submit("first", JobSpec.of("large", 1).withShare("first"));
    cluster.jobs().submit("second", JobSpec.gang("work", 2).withShare("second"));

    pass(62);

    assertThat(ReservationRows.in(cluster.catalog(), cluster.name()).owners(""))
        .containsExactly("job:first", "job:second");
  }

  @Test
  void aJobBehindACeilingWithoutBackfillTakesNoRoomFromOthers() {
    fill(1, 1);
    cluster.jobs().setBackfill(false);
    cluster.shares().setQuota("high", new Amounts(0, 0, 0), new Amounts(CORE, 1 << 20, 0));
    cluster.jobs().submit("first", JobSpec.gang("work", 2).withShare("high").withPrecedence(900));
    ask(Kind.JOB, "high", 900, 1);
    ask(Kind.WISH, "low", 0, 1);

    free(1);

    assertThat(running("low")).hasSize(1);
  }

  @Test
  void aPolicyKeepsItsOwnOrderWithoutPassingOthers() {
    fill(1, 3);
    wish(
        "own",
        Wish.run("low", "work", ANY).withPrecedence(0),
        Wish.run("high", "work", ANY).times(2).withPrecedence(900));
    ask(Kind.JOB, "middle", 500, 1);

    free(1);
    assertThat(running("own")).map(task -> task.entitlement().precedence()).containsExactly(900);

    cluster.jobs().cancel("middle");
    pass(1);
    free(1);
    assertThat(running("own"))
        .map(task -> task.entitlement().precedence())
        .containsExactlyInAnyOrder(900, 0);
  }

  @Test
  void aPolicyDoesNotLeaveOthersTheRoomThatItsOwnHigherWishTakes() {
    fill(1, 2);
    wish(
        "own",
        Wish.run("low", "work", ANY).withPrecedence(100),
        Wish.run("high", "work", ANY).withPrecedence(900));
    SimulatedScheduler middle =
        cluster.schedule(
            "middle", (Catalog _) -> List.of(Wish.run("w", "work", ANY).withPrecedence(500)));
    pass(1);

    middle.delayMirror(Duration.ofSeconds(2));
    cluster.addInstances(1, 2 * CORE, 1 << 16);
    pass(5);

    assertThat(running("own")).map(task -> task.entitlement().precedence()).containsExactly(900);
    assertThat(running("middle")).hasSize(1);
  }

  @Test
  void aRequestThatMayNotWaitGetsOnlyWhatHigherWorkLeaves() {
    fill(1, 2);
    ask(Kind.WISH, "high", 900, 1);
    Objects.requireNonNull(policies.get("high")).delayMirror(Duration.ofSeconds(4));
    free(2);

    JsonNode answer = cluster.call("RunTask", Map.of("taskDefinition", "work", "count", 2));
    pass(1);

    assertThat(answer.path("tasks")).hasSize(1);
    assertThat(answer.at("/failures/0/reason").asString()).isEqualTo("RESOURCE:CPU");
    assertThat(running("high")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "{}", "{\"work\":[{}],\"backfill\":true}", "{\"work\":[null]}"})
  void aMalformedHeadBlocksNobody(String row) {
    var _ =
        cluster
            .client()
            .commit(
                Transaction.blind()
                    .put(Key.of("ecs/queue-heads/default/other"), Value.of(row))
                    .build());

    fill(1, 1);

    assertThat(running("filler")).hasSize(1);
  }
}
