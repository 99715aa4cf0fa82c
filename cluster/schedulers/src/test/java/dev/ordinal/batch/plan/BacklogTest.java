package dev.ordinal.batch.plan;

import static dev.ordinal.batch.plan.Samples.wish;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a backlog remembers saves work, and changes no decision. {@code -Dseeds=N} runs more. */
class BacklogTest {
  private final SimulatedQueue cluster = new SimulatedQueue();

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPassDecidesLikeOneThatKnowsNothingAndTriesEveryJob(int seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 150; step++) {
      change(random);
      Backlog fresh = new Backlog();
      cluster.backlog.jobs().forEach(fresh::put);
      List<String> expected = decisions(cluster.planner(fresh).forecast());
      QueuePlanner.Pass pass = cluster.planner(cluster.backlog).plan(1 + random.nextInt(8));
      assertThat(expected).as("step %d", step).containsAll(decisions(pass));
      if (!pass.isCutShort()) {
        assertThat(decisions(pass)).as("step %d", step).isEqualTo(expected);
      }
      if (random.nextInt(5) > 0) { // Otherwise the store refuses all of it.
        pass.turns().forEach(cluster::start);
        reserveForFirst(pass);
      }
    }
  }

  private void reserveForFirst(QueuePlanner.Pass pass) {
    cluster.holders.clear();
    pass.turns().stream()
        .filter(turn -> turn.claim() == Turn.Claim.ROOM)
        .limit(1)
        .forEach(turn -> cluster.holders.put(turn.candidate().name(), List.of()));
  }

  private void change(Random random) {
    cluster.nowMillis += 1000;
    int kind = random.nextInt(30);
    if (kind < 1) {
      cluster.addInstance(3 + random.nextInt(8));
    } else if (kind < 3) {
      cluster.settings =
          new Queue(
              random.nextInt(4) > 0, random.nextInt(60), random.nextBoolean(), new TreeMap<>());
    } else if (kind < 14) {
      cluster.submit(
          wish(
              1 + random.nextInt(4),
              random.nextInt(3) == 0,
              random.nextInt(2),
              "s" + random.nextInt(2)),
          1 << random.nextInt(4),
          1 + random.nextInt(2));
    } else if (!cluster.running.isEmpty()) {
      cluster.end(
          random.nextInt(cluster.running.size()),
          kind < 17 ? JobTask.State.WAITING : JobTask.State.SUCCEEDED);
    }
  }

  private static List<String> decisions(QueuePlanner.Pass pass) {
    List<String> all = new ArrayList<>();
    for (Turn turn : pass.turns()) {
      String job = turn.candidate().name();
      turn.places().forEach((number, place) -> all.add(job + "/" + number + " on " + place));
      if (turn.claim() == Turn.Claim.ROOM) {
        all.add(job + " claims");
      }
    }
    return all;
  }

  @Test
  void theEndOfATaskInAFullClusterConcernsFewJobs() {
    for (int i = 0; i < 50; i++) {
      cluster.addInstance(10_000);
    }
    for (int i = 0; i < 4_000; i++) { // Every job has its own size, and half of them never fit.
      cluster.submit(wish(1, false, 0, "x"), (i % 2 == 0 ? 6_000 : 20_000) + i, 1);
    }
    cluster.nowMillis = 100_000;
    for (int i = 0; i < 2; i++) {
      cluster.planner(cluster.backlog).plan(1_000).turns().forEach(cluster::start);
    }
    reserveForFirst(cluster.planner(cluster.backlog).plan(1_000));
    cluster.end(7, JobTask.State.SUCCEEDED);
    cluster.searches = 0;

    List<Turn> turns = cluster.planner(cluster.backlog).plan(1_000).turns();
    assertThat(turns).hasSizeLessThan(110).filteredOn(turn -> !turn.places().isEmpty()).hasSize(1);
    assertThat(cluster.searches).as("the other turns only claim room").isLessThan(6);
  }

  @Test
  void aLargeJobContinuesWithItsLowestWaitingTasks() {
    cluster.addInstance(250);
    cluster.submit(wish(JobRequest.COUNT_MAX, false, 0, "x"), 1, 1);
    cluster.planner(cluster.backlog).plan(1_000).turns().forEach(cluster::start);
    cluster.end(120, JobTask.State.WAITING);
    cluster.end(3, JobTask.State.SUCCEEDED);
    assertThat(cluster.planner(cluster.backlog).plan(1_000).turns().getFirst().places())
        .containsOnlyKeys(120, 250);
  }
}
