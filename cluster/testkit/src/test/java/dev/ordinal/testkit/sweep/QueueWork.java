package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;

/** Tasks for a scheduler that is written with the kit. */
final class QueueWork implements Work {

  private static final String SCHEDULER = "packer";
  static final Policy POLICY =
      Policy.ofWaiting((_, waiting) ->
          waiting.stream()
              .map(task -> task.run(Choice.by(new Strategy.Binpack(Strategy.Amount.CPU))))
              .toList());

  private final SimulatedCluster cluster;
  private final TaskQueue queue;
  private final List<String> acknowledged = new ArrayList<>();
  private int submitted;

  QueueWork(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.queue = new TaskQueue(cluster.name(), SCHEDULER);
    cluster.define("queued", 400, 400);
  }

  @Override
  public String rule() {
    return "QUEUE";
  }

  @Override
  public void startScheduler() {
    cluster.schedule(SCHEDULER, POLICY);
  }

  @Override
  public void step() {
    String name = "item" + submitted++;
    queue.submit(cluster.store(), name, Submission.of("queued"));
    acknowledged.add(name);
  }

  @Override
  public void assertDone(Catalog seen) {
    Scheduler.Identity self = new Scheduler.Identity(SCHEDULER, cluster.realm(), cluster.name());
    assertThat(queue.waiting(seen)).isEmpty();
    assertThat(acknowledged).allMatch(name -> seen.hasTask(cluster.name(), self.taskId(name, 0)));
  }
}
