package dev.ordinal.experiment.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.PendingTask;
import org.junit.jupiter.api.Test;

class EqualJobsTest {
  private static final EqualJobs TWO_MILLION = new EqualJobs(2_000, 1_000, 6_100);

  @Test
  void anInstanceHasRoomForATenthMoreThanItsPart() {
    assertThat(TWO_MILLION.allTasks()).isEqualTo(2_000_000);
    assertThat(TWO_MILLION.room()).isEqualTo(361);
    assertThat(TWO_MILLION.cluster().node(0).shape().cpuMilli()).isEqualTo(361 * 50);
  }

  @Test
  void sharesAreWholeJobsAndTogetherAllOfThem() {
    EqualJobs jobs = new EqualJobs(3, 2, 1);
    assertThat(jobs.share(0, 2))
        .extracting(PendingTask::name)
        .containsExactly("0/0", "0/1", "2/0", "2/1");
    assertThat(jobs.share(1, 2)).extracting(PendingTask::name).containsExactly("1/0", "1/1");
  }
}
