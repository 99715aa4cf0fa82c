package dev.ordinal.testkit.sweep;

import dev.ordinal.testsupport.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The fixed seeds are those that neither {@code ClusterSweepTest} nor {@code SameJournalIT} has.
 */
@Tag("cluster")
class ClusterSweepIT {
  @ParameterizedTest
  @ValueSource(longs = {7, 8})
  void requestsBreakNoRule(long seed) {
    Repeatable.run("ClusterSweepIT#unusedRequests", seed, SeededRun::run);
  }

  @Test
  @Tag("sweep")
  void unusedRequests() {
    Seeds.sweep(this::requestsBreakNoRule);
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void aContestBreaksNoRule(long seed) {
    Repeatable.run("ClusterSweepIT#unusedContests", seed, ContestRun::run);
  }

  @Test
  @Tag("sweep")
  void unusedContests() {
    Seeds.sweep(this::aContestBreaksNoRule);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void attemptsLoseNoWork(long seed) {
    Repeatable.run("ClusterSweepIT#unusedAttempts", seed, AttemptRun::run);
  }

  @Test
  @Tag("sweep")
  void unusedAttempts() {
    Seeds.sweep(this::attemptsLoseNoWork);
  }
}
