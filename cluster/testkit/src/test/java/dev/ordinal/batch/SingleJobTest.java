package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Jobs of one task, as workflow programs submit them. */
class SingleJobTest {
  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  private final Jobs jobs = new Jobs(cluster.store(), cluster::now);

  @BeforeEach
  void prepare() {
    cluster.define("work", 8, 4);
  }

  private void submit(String name) {
    var _ =
        jobs.submitIndependent("default", name, _ -> JobRequest.builder("default", "work").build());
  }

  @Test
  void aJobTakesFiveCommits() {
    var _ = cluster.batchScheduler();
    cluster.addInstances(1, 1_024, 1_000);
    cluster.taskBehavior(_ -> TaskBehavior.endless());
    cluster.advance(Duration.ofSeconds(2));
    List<String> commits = new ArrayList<>();
    cluster
        .store()
        .watch(change -> {
          String rows =
              (change.on(Job.SHELF).isEmpty() ? "" : "job ")
                  + (change.tasks().isEmpty() ? "" : "task");
          if (!rows.isEmpty()) {
            commits.add(rows.strip());
          }
        });

    submit("a");
    cluster.advance(Duration.ofSeconds(5));
    cluster.exit(cluster.running().getFirst().id(), 0);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(jobs.job("a").status()).isEqualTo(JobState.Status.SUCCEEDED);
    assertThat(commits).containsExactly("job", "job task", "task", "task", "job");
  }

  @Test
  void concurrentJobsShareCommitsAndFailAlone() {
    submit("archived");
    jobs.archive(List.of(jobs.cancel("archived")));
    List<String> refused = new ArrayList<>();
    for (String name : List.of("a", "b", "archived", "b", "c", "d")) {
      cluster
          .store()
          .host()
          .start(
              name,
              Thread.ofVirtual().factory(),
              () -> {
                try {
                  submit(name);
                } catch (EcsException taken) {
                  refused.add(name);
                }
              });
    }
    cluster.advance(Duration.ofSeconds(5));

    assertThat(refused).containsExactlyInAnyOrder("archived", "b");
    assertThat(
            Stream.of("a", "c", "d")
                .map(name -> Job.SHELF.version(cluster.store().current(), name))
                .distinct())
        .hasSizeLessThan(3)
        .doesNotContain(0L);
  }

  @Test
  void aNameIsTakenOnceAlsoIfTheArchiveHasIt() {
    submit("a");
    submit("b");
    assertThatThrownBy(() -> submit("a")).hasMessage("There is a job a already.");
    JobState ended = jobs.cancel("a");
    assertThat(cluster.store().jobCount()).isEqualTo(2);

    jobs.archive(List.of(ended));
    assertThatThrownBy(() -> submit("a")).isInstanceOf(EcsException.class);
    assertThat(jobs.job("a").status()).isEqualTo(ended.status());
    assertThat(cluster.store().jobCount()).isEqualTo(1);
  }
}
