package dev.ordinal.manager.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.ManagerRow;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

@OrdinalTest(shippedSchedulers = false)
class MigrationTest {
  private static final Confinement OF_TEAM = new Confinement("ml", DefaultSize.USUAL, true);
  private static final Shelf<Migration.Done> DONE = new Shelf<>("migration", Migration.Done.class);
  private static final Shelf<ManagerRow> RUNNING = new Shelf<>("managers", ManagerRow.class);
  private static final Shelf<Boolean> AWARE = new Shelf<>("archive-aware", Boolean.class);

  private final SimulatedCluster cluster;
  private final Migration migration;
  private final Jobs jobs;
  private final JobRequest plain;
  private final JobRequest confined;

  MigrationTest(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.migration = new Migration(cluster.client(), Duration.ofDays(1));
    this.jobs = new Jobs(cluster.store(), cluster::now);
    this.plain =
        JobRequest.builder(cluster.name(), cluster.define("work", 100, 100)).share("ml").build();
    this.confined = plain.with(JobOptions.NONE.withConfinement(OF_TEAM));
  }

  @Test
  void aJobGetsBackOnlyItsOwnLimits() {
    storeWithLostLimits("stripped");
    Job other = jobs.submit("other", plain);
    JobLimits ofEarlierJob = new JobLimits(new Moment(other.submittedAt().millis() - 1), OF_TEAM);
    cluster
        .store()
        .update(draft -> {
          draft.put(JobLimits.SHELF, "other", ofEarlierJob);
          draft.put(JobLimits.SHELF, "deleted", ofEarlierJob);
          draft.put(JobLimits.SHELF.in("a"), "folder", ofEarlierJob);
        });
    migration.beforeStart();

    assertThat(request("stripped")).isEqualTo(confined);
    assertThat(request("other")).isEqualTo(plain);
    assertThat(cluster.catalog().all(JobLimits.SHELF)).isEmpty();
  }

  @Test
  void limitsThatOnlyTheVariableHasAreRead() {
    Job job = jobs.submit("old", plain);
    TaskSettings copy =
        TaskSettings.NONE.withEnvironment(
            new TreeMap<>(Map.of(Confinement.VARIABLE, OF_TEAM.text())));
    cluster
        .store()
        .update(draft -> draft.put(Job.SHELF, "old", job.withRequest(plain.withSettings(copy))));

    assertThat(request("old")).isEqualTo(confined);
  }

  @Test
  void itRunsOnceInEachHistory() {
    migration.beforeStart();
    storeWithLostLimits("late");
    migration.beforeStart();
    assertThat(request("late")).isEqualTo(plain);

    Migration.Done ofFormerHistory = new Migration.Done("former", ClusterLevel.OWN.number());
    cluster.store().update(draft -> draft.put(DONE, "last", ofFormerHistory));
    migration.runIfDue(cluster.catalog());
    assertThat(request("late")).isEqualTo(confined);
  }

  @Test
  void theLastReleaseKeepsItsRowsAndItsLevelUntilItsManagerIsRemoved() {
    storeWithLostLimits("stripped");
    cluster.store().update(draft -> draft.put(AWARE.in("default"), "scheduler:a", true));
    Versions.putManager(cluster.store(), ManagerVersion.at("http://old.invalid:1", "0.9.0"));
    migration.beforeStart();
    assertThat(request("stripped")).isEqualTo(confined);
    assertThat(cluster.catalog().all(JobLimits.SHELF)).hasSize(1);
    assertThat(cluster.catalog().all(AWARE)).hasSize(1);
    assertThatThrownBy(() -> Versions.require(cluster.catalog(), ClusterLevel.V0_10, "It"))
        .hasMessageContaining("old.invalid:1 has release 0.9.0");

    ManagerVersion _ = cluster.store().change(draft -> Versions.remove(draft, "old.invalid:1"));
    migration.runIfDue(cluster.catalog());
    assertThat(Versions.level(cluster.catalog())).isEqualTo(ClusterLevel.V0_10);
    assertThat(cluster.catalog().all(JobLimits.SHELF)).isEmpty();
    assertThat(cluster.catalog().all(AWARE)).isEmpty();
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "0.8.0")
  void noManagerStartsBesideOneThatIsTooOld(String release) {
    ManagerRow old = new ManagerRow("old", "http://old.invalid:1", "", release);
    cluster.store().update(draft -> draft.put(RUNNING, "old", old));

    assertThatThrownBy(migration::beforeStart)
        .hasMessageContainingAll("old.invalid:1 is older than 0.9", "to 0.9 first");
    migration.runIfDue(cluster.catalog());
    assertThat(cluster.catalog().all(DONE)).isEmpty();
    assertThatThrownBy(
            () -> cluster.store().change(draft -> Versions.remove(draft, "old.invalid:1")))
        .hasMessageContaining("still runs");
  }

  @Test
  void anOldManagerThatIsDownHoldsUpNoStart() {
    Versions.putManager(cluster.store(), ManagerVersion.at("http://old.invalid:1", "0.8.0"));
    migration.beforeStart();

    assertThat(cluster.catalog().all(DONE)).map(Migration.Done::level).containsExactly("0.9");
  }

  @Test
  void aManagerOfTheLastReleaseFindsTheFlagThatItReads() {
    assertThat(Documents.write(new ManagerRow("a", "http://a", "", "0.10.0")).text())
        .contains("\"sharesUse\":true");
  }

  private void storeWithLostLimits(String name) {
    JobLimits limits = new JobLimits(jobs.submit(name, plain).submittedAt(), OF_TEAM);
    cluster.store().update(draft -> draft.put(JobLimits.SHELF, name, limits));
  }

  private JobRequest request(String job) {
    return cluster.catalog().on(Job.SHELF, job).orElseThrow().request();
  }
}
