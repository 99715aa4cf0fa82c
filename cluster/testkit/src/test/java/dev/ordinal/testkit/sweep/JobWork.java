package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Jobs and gangs of several priorities, which need more capacity than there is. Some are cancelled.
 */
final class JobWork implements Work {

  /** The prefix of the names of gangs. */
  static final String GANG = "gang";

  static final int GANG_SIZE = 3;
  private static final int RETRIES = 1_000_000;

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final Jobs jobs;
  private final Set<String> cancelled = new HashSet<>();
  private int submitted;

  JobWork(SimulatedCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    this.jobs = new Jobs(cluster.store(), cluster::now);
    cluster.define("crunch", 900, 500);
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "train", "containerDefinitions": [
          {"name": "train", "image": "any", "cpu": 300, "memory": 300,
           "resourceRequirements": [{"type": "GPU", "value": "0.5"}]}]}
        """);
    Queue queue =
        new Queue(random.nextBoolean(), random.nextInt(30), random.nextBoolean(), new TreeMap<>());
    jobs.change(cluster.name(), _ -> queue);
  }

  @Override
  public String rule() {
    return "JOBS";
  }

  @Override
  public void startScheduler() {
    cluster.batchScheduler();
  }

  @Override
  public void step() {
    List<Job> known = cluster.catalog().all(Job.SHELF);
    if (!known.isEmpty() && random.nextInt(5) == 0) {
      String name = known.get(random.nextInt(known.size())).name();
      cancelled.add(name);
      jobs.cancel(name);
      return;
    }
    boolean isGang = random.nextInt(3) == 0;
    jobs.submit(
        (isGang ? GANG : "array") + submitted++,
        JobRequest.builder(cluster.name(), random.nextInt(3) == 0 ? "train" : "crunch")
            .count(isGang ? GANG_SIZE : random.nextInt(1, 7))
            .gang(isGang)
            .priority(random.nextInt(3))
            .share("team" + random.nextInt(2))
            .retries(RETRIES)
            .build());
  }

  @Override
  public void assertDone(Catalog seen) {
    for (Job job : seen.all(Job.SHELF)) {
      if (!job.isOver() || seen.liveTaskCount(cluster.name(), job.group()) > 0) {
        throw new AssertionError(job.group() + " has not ended");
      }
      if (!cancelled.contains(job.name())) {
        assertThat(
                seen.tasks(cluster.name(), job.group()).stream()
                    .filter(task ->
                        Objects.equals(task.progress().containers().getFirst().exitCode(), 0))
                    .map(ShippedPromises::number)
                    .distinct())
            .as("the numbers that have succeeded in %s", job.group())
            .hasSize(job.request().count());
      }
    }
    assertThat(ReservationRows.in(seen, cluster.name()).owners(Job.GROUP))
        .as("room that is held for no job")
        .isEmpty();
  }
}
