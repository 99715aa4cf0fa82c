package dev.ordinal.engine.queue.plan;

import static dev.ordinal.engine.queue.plan.PlainCluster.own;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Entitlement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a backlog remembers saves work, and changes no decision. {@code -Dseeds=N} runs more. */
class BacklogTest {
  private final PlainCluster cluster = new PlainCluster();

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPassDecidesLikeOneThatKnowsNothingAndTriesAllWork(int seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 150; step++) {
      change("w" + step, random);
      Backlog fresh = new Backlog();
      cluster.waiting.values().stream().map(PlainCluster::entry).forEach(fresh::put);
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
        .filter(Turn::needsRoom)
        .limit(1)
        .forEach(turn -> cluster.holders.put(turn.work().owner(), List.of()));
  }

  private void change(String name, Random random) {
    int kind = random.nextInt(32);
    if (kind < 1) {
      cluster.addInstance(3 + random.nextInt(8));
    } else if (kind < 3) {
      cluster.hasBackfill = random.nextInt(4) > 0;
    } else if (kind < 5) {
      WaitingWork rival =
          cluster.work(
              name,
              new Entitlement(100, random.nextInt(3), "s0", "other"),
              1 << random.nextInt(5),
              1,
              false);
      cluster.rivals.put("other", QueueHead.of(List.of(rival), true));
    } else if (kind < 16) {
      cluster.put(
          cluster.work(
              name,
              own(random.nextInt(2), "s" + random.nextInt(2)),
              1 << random.nextInt(4),
              1 + random.nextInt(4),
              random.nextInt(3) == 0));
    } else if (!cluster.running.isEmpty()) {
      WaitingWork ended = cluster.end(random.nextInt(cluster.running.size()));
      if (kind < 19) {
        cluster.put(ended);
      }
    }
  }

  private static List<String> decisions(QueuePlanner.Pass pass) {
    List<String> all = new ArrayList<>();
    for (Turn turn : pass.turns()) {
      turn.places().forEach(place -> all.add(turn.work().owner() + " on " + place));
      if (turn.needsRoom()) {
        all.add(turn.work().owner() + " asks for room");
      }
    }
    return all;
  }

  @Test
  void workThatLosesItsPlaceToAnotherSchedulerTakesTheOtherFreeOne() {
    cluster.addInstance(1);
    cluster.put(cluster.work("filler", own(0, "x"), 1, 1, false));
    cluster.planner(cluster.backlog).plan(9).turns().forEach(cluster::start);
    cluster.put(cluster.work("w", own(0, "x"), 1, 1, false));
    assertThat(decisions(cluster.planner(cluster.backlog).plan(9)))
        .containsExactly("w asks for room");
    cluster.addInstance(1);
    cluster.addInstance(1);
    List<String> lost = cluster.planner(cluster.backlog).plan(9).turns().getFirst().places();

    Turn rival = new Turn(cluster.work("rival", own(0, "y"), 1, 1, false));
    rival.start(lost);
    cluster.start(rival);

    assertThat(cluster.planner(cluster.backlog).plan(9).turns().getFirst().places())
        .hasSize(1)
        .isNotEqualTo(lost);
  }

  @Test
  void theEndOfATaskInAFullClusterConcernsLittleWork() {
    for (int i = 0; i < 50; i++) {
      cluster.addInstance(10_000);
    }
    for (int i = 0; i < 4_000; i++) { // Each has its own size, and half of them never fit.
      cluster.put(cluster.work("w" + i, own(0, "x"), (i % 2 == 0 ? 6_000 : 20_000) + i, 1, false));
    }
    for (int i = 0; i < 2; i++) {
      cluster.planner(cluster.backlog).plan(1_000).turns().forEach(cluster::start);
    }
    reserveForFirst(cluster.planner(cluster.backlog).plan(1_000));
    cluster.end(7);
    cluster.searches = 0;

    List<Turn> turns = cluster.planner(cluster.backlog).plan(1_000).turns();

    assertThat(turns).hasSizeLessThan(110).filteredOn(turn -> !turn.places().isEmpty()).hasSize(1);
    assertThat(cluster.searches).as("the other turns only ask for room").isLessThan(6);
  }

  @Test
  void theHeadOfALongQueueHasItsFirstShapesAndItsSmallest() {
    for (int i = 0; i < 2_000; i++) {
      cluster.put(cluster.work("w" + i, own(0, "x"), i == 1_500 ? 1 : 10 + i % 1_000, 3, false));
    }

    QueueHead head = cluster.backlog.head(true);

    assertThat(head).isEqualTo(QueueHead.of(cluster.waiting.values(), true));
    assertThat(head.work()).hasSize(65).map(WaitingWork::owner).startsWith("w0").endsWith("w1500");
    assertThat(head.work().getFirst().tasks()).isEqualTo(6);
  }
}
