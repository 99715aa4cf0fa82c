package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.scheduler.chain.Choice;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompetingSchedulersTest {

  private static final Choice FIRST = fitting -> Optional.of(fitting.getFirst());

  private record Result(String digest, long tasksOfA, long conflicts) {}

  /** Two schedulers want all eight places, from the moment at which their definition exists. */
  private static Result race(long seed) {
    try (var cluster = SimulatedCluster.builder().seed(seed).shippedSchedulers(false).start()) {
      cluster.addInstances(2, 1024, 1024);
      Policy greedy = _ -> List.of(Wish.run("all", "work", FIRST).times(8));
      List.of("a", "b").forEach(name -> cluster.schedule(name, greedy));
      cluster.settle();
      cluster.define("work", 256, 256);
      cluster.settle();
      assertThat(cluster.running()).hasSize(8);
      return new Result(
          cluster.journalDigest(),
          cluster.running().stream().filter(task -> "a".equals(task.startedBy())).count(),
          cluster.schedulers().stream().mapToLong(each -> each.figures().conflicts().size()).sum());
    }
  }

  @Test
  void theSeedDecidesWhoWins() {
    List<Result> results = IntStream.rangeClosed(1, 6).mapToObj(seed -> race(seed)).toList();
    assertThat(results).anyMatch(each -> each.conflicts() > 0);
    assertThat(results.stream().map(Result::tasksOfA).distinct()).hasSizeGreaterThan(1);
    assertThat(race(1)).isEqualTo(results.getFirst());
  }
}
