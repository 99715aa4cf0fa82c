package dev.ordinal.engine.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.JobSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PauseTest {
  private final SharedCluster shared = SharedCluster.start(4_000);

  @AfterEach
  void close() {
    shared.close();
  }

  @Test
  void aPausedSchedulerNeitherStartsNorStopsWhileOthersGoOn() {
    shared.cluster().shares().pause("mine");
    shared
        .cluster()
        .schedule(
            "mine",
            seen ->
                Stream.<Wish>concat(
                        Stream.of(SharedCluster.wish("w")),
                        seen.liveTasks("default", "family:part").stream().map(Wish::stop))
                    .toList());
    shared.run("part", 1, "a");
    assertThat(shared.running()).extracting(Task::group).containsExactly("family:part");
    assertThat(shared.why("scheduler:mine")).contains("Scheduler mine is paused");
    shared.cluster().shares().resume("mine");
    assertThat(shared.running()).extracting(Task::group).containsExactly("scheduler:mine");
  }

  @Test
  void servicesJobsAndRequestsSayThatTheyArePaused() {
    List<String> all = List.of("services", "jobs", "run-task");
    all.forEach(shared.cluster().shares()::pause);
    shared.serve("part", 1, "a");
    shared.cluster().jobs().submit("work", JobSpec.of("part", 1).withShare("a"));
    assertThat(shared.run("part", 1, "a").at("/failures/0/reason").asString()).isEqualTo("PAUSED");
    assertThat(shared.running()).isEmpty();
    assertThat(shared.why("web")).contains("Scheduler services is paused");
    assertThat(shared.why("work")).contains("Scheduler jobs is paused");
    all.forEach(shared.cluster().shares()::resume);
    assertThat(shared.running()).hasSize(2);
  }

  @Test
  void aPassThatHasBegunIsRefusedToo() {
    shared.run("part", 1, "a");
    Task task = shared.running().getFirst();
    Catalog before = shared.cluster().catalog();
    shared.cluster().shares().pause("mine");
    shared.cluster().shares().pause("run-task");
    ClusterStore mine = shared.cluster().store().labelling(ClusterStore.SCHEDULER_LABEL, "mine");
    assertThatThrownBy(() -> mine.update(draft -> draft.stop(task))).hasMessageContaining("paused");
    assertThat(shared.launch(before, SharedCluster.copy(task, "one"), 250)).isFalse();
    assertThat(shared.launch(shared.cluster().catalog(), SharedCluster.copy(task, "two"), 250))
        .isFalse();
  }
}
