package dev.ordinal.engine.preemption.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.preemption.reference.ExhaustiveSearch.Solution;
import dev.ordinal.engine.preemption.reference.SmallCluster.Work;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Lets the work of small clusters preempt until nothing changes, and compares each decision with an
 * exhaustive search. {@code -Dclusters=N} sets their number.
 */
class LeastLossTest {

  private static final int ROUNDS_MAX = 50;

  private int servable;
  private int served;
  private double loss;
  private double leastLoss;
  private double ratios;

  @Test
  void thePlannerKeepsTheRulesEndsAndLosesLittle() {
    int clusters = Integer.getInteger("clusters", 300);
    List<Integer> cycling =
        IntStream.range(0, clusters).filter(seed -> !settles(seed)).boxed().toList();
    System.out.printf(
        Locale.ROOT,
        "%d clusters: served %d of %d requests, with %.3f times the least loss (mean ratio %.3f)%n",
        clusters,
        served,
        servable,
        loss / leastLoss,
        ratios / served);

    assertThat(cycling).as("seeds that cycle").isEmpty();
    assertThat(servable).isGreaterThan(clusters / 2);
    assertThat((double) served / servable).isGreaterThanOrEqualTo(0.99);
    assertThat(loss / leastLoss).isLessThan(1.1);
  }

  @Test
  void aTaskWithoutGpusDoesNotInheritTheGuaranteeOfOneWithGpus() {
    assertThat(settles(2_149)).isTrue();
  }

  private boolean settles(int seed) {
    SmallCluster cluster = new SmallCluster(seed);
    for (int round = 0; round < ROUNDS_MAX; round++) {
      boolean hasChanged = false;
      for (Work work : cluster.waiting()) {
        hasChanged |= cluster.startIfFree(work) || preempts(cluster, work, seed);
      }
      if (!hasChanged) {
        return true;
      }
    }
    return false;
  }

  private boolean preempts(SmallCluster cluster, Work work, int seed) {
    ExhaustiveSearch reference = new ExhaustiveSearch(cluster, work);
    Optional<Solution> best =
        cluster.tasks.size() <= SmallCluster.TASKS_MAX ? reference.best() : Optional.empty();
    Solution plan = PlannerView.plan(cluster, work).orElse(null);
    servable += best.isPresent() ? 1 : 0;
    if (plan == null) {
      return false;
    }
    assertThat(reference.isAllowed(plan)).as("seed %s: %s for %s", seed, plan, work).isTrue();
    if (best.isPresent()) {
      served++;
      double least = reference.loss(best.get());
      // A plan earns nothing by losing less of a higher rank.
      double own = Math.max(least, reference.loss(plan));
      loss += own;
      leastLoss += least;
      ratios += own / least;
    }

    cluster.tasks.removeAll(plan.stopped());
    plan.stopped().forEach(task -> cluster.preempted.add(task.work()));
    cluster.start(work, plan.places());
    return true;
  }
}
