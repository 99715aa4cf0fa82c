package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterSweepTest {

  @Test
  void seedsBreakNoRuleAndRepeatTheirJournal() {
    SeededRun.Summary first = SeededRun.run(1);
    assertThat(first.tasks()).isPositive();
    assertThat(first.faults()).isPositive();
    assertThat(SeededRun.run(2).digest()).isNotEqualTo(first.digest());
    assertThat(SeededRun.run(1)).isEqualTo(first);
  }
}
