package dev.ordinal.manager.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.scaling.ScalableTarget.Bounds;
import dev.ordinal.manager.scaling.ScalableTarget.Suspended;
import dev.ordinal.manager.scaling.ScalingPolicy.Metric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The service has ten tasks, and aims at 50 % of CPU. */
class TargetTrackingTest {
  private static final Moment START = new Moment(0);

  private ScalableTarget target =
      new ScalableTarget(
          new ScalableTarget.Identity("", "c", "s", START, START),
          new Bounds(0, 30, Suspended.NONE, ""),
          List.of(),
          List.of(policy(Metric.CPU, false)),
          ScalableTarget.LastChanges.NONE);
  private UseHistory history = UseHistory.EMPTY;
  private long millis;
  private int measured = 10;
  private int tasks = 10;
  private long ceiling = 100;
  private boolean isDeploying;

  private static ScalingPolicy policy(Metric metric, boolean onlyGrows) {
    return new ScalingPolicy(
        metric.word(), "", START, new ScalingPolicy.Goal(metric, 50, null, 600, onlyGrows));
  }

  /** Its memory is always at 30 %. */
  private int countAfter(int seconds, double cpu) {
    for (int passed = 0; passed < seconds; passed += 10) {
      millis += 10_000;
      history =
          history.with(
              new Observation(
                  millis,
                  10,
                  tasks,
                  tasks,
                  Map.of(
                      Metric.CPU,
                      new Observation.Mean(cpu * measured, measured),
                      Metric.MEMORY,
                      new Observation.Mean(300, 10))));
    }
    return decision().map(TargetTracking.Decision::count).orElse(10);
  }

  private Optional<TargetTracking.Decision> decision() {
    return new TargetTracking(target, history, isDeploying, ceiling, new Moment(millis)).decide();
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "20, 5", "40, 9", "41, 10", "50, 10", "51, 11", "100, 20", "900, 30"})
  void theCountFollowsTheUseWithinItsBounds(double cpu, int count) {
    assertThat(countAfter(400, cpu)).isEqualTo(count);
  }

  @Test
  void aShortSpikeOrLullChangesNothing() {
    assertThat(countAfter(400, 50)).isEqualTo(10);
    assertThat(countAfter(50, 500)).isEqualTo(10);
    assertThat(countAfter(290, 0)).isEqualTo(10);
    millis += 60_000;
    assertThat(countAfter(290, 0)).as("after a gap").isEqualTo(10);
  }

  @Test
  void eachDirectionHasItsCooldown() {
    target = target.scaled(0, 10, START);
    assertThat(countAfter(290, 100)).isEqualTo(10);
    assertThat(countAfter(10, 100)).isEqualTo(20);

    target = target.scaled(11, 10, new Moment(millis));
    assertThat(countAfter(10, 100)).isEqualTo(20);
    assertThat(countAfter(580, 20)).isEqualTo(10);
    assertThat(countAfter(10, 20)).isEqualTo(5);
  }

  @Test
  void aDeploymentOrAMissingMeasurementLetsItOnlyGrow() {
    isDeploying = true;
    assertThat(countAfter(400, 0)).isEqualTo(10);
    assertThat(decision().orElseThrow().reason()).contains("deployment");
    assertThat(countAfter(70, 100)).isEqualTo(20);

    isDeploying = false;
    measured = 9;
    assertThat(countAfter(400, 0)).isEqualTo(10);
    assertThat(decision().orElseThrow().reason()).contains("CPU is unknown");
    assertThat(countAfter(70, 100)).isEqualTo(20);
  }

  @Test
  void theLargerPolicyWinsEvenIfItOnlyGrows() {
    target = target.withPolicy("memory", policy(Metric.MEMORY, true));
    assertThat(countAfter(400, 0)).isEqualTo(7);

    target = target.withPolicy("CPU", null);
    assertThat(countAfter(10, 0)).isEqualTo(10);
  }

  @Test
  void boundsCeilingsAndSuspensionsApply() {
    ceiling = 12;
    assertThat(countAfter(70, 100)).isEqualTo(12);
    ceiling = 3;
    assertThat(countAfter(10, 100)).isEqualTo(10);

    isDeploying = true;
    for (int bound : List.of(4, 15)) {
      target = target.with(new Bounds(bound, bound, Suspended.NONE, ""));
      assertThat(countAfter(10, 100)).isEqualTo(bound);
      target =
          target.with(new Bounds(bound, bound, new Suspended(bound < 10, bound > 10, false), ""));
      assertThat(countAfter(10, 100)).isEqualTo(10);
    }
  }

  @Test
  void aLargerStepPassesTheCooldownOfAGrowth() {
    target = target.scaled(7, 10, START);
    assertThat(countAfter(70, 65)).isEqualTo(10);
    assertThat(countAfter(70, 70)).isEqualTo(14);
  }

  @Test
  void aGrowthEndsTheCooldownOfAShrinking() {
    target = target.scaled(11, 9, START).scaled(9, 10, new Moment(1));
    assertThat(countAfter(310, 20)).isEqualTo(5);
  }

  @Test
  void survivorsAboveTheTargetKeepTheCount() {
    tasks = 2;
    measured = 2;
    assertThat(countAfter(400, 100)).isEqualTo(10);
    assertThat(countAfter(400, 51)).isEqualTo(10);
    assertThat(countAfter(400, 40)).isEqualTo(2);
  }
}
