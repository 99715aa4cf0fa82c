package dev.ordinal.testkit.sweep;

import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;

/** A daemon of Blox that is deployed again and again. */
record DaemonWork(SimulatedCluster cluster) implements Work {

  private static final String NAME = "log";

  @Override
  public String rule() {
    return "DAEMONS";
  }

  @Override
  public void startScheduler() {
    cluster.daemonScheduler();
  }

  @Override
  public void step() {
    String definition = cluster.define(NAME, 10, 10);
    String id = cluster.store().host().randomUuid().toString();
    String arn = cluster.catalog().cluster(cluster.name()).orElseThrow().clusterArn();
    Moment now = new Moment(cluster.now().toEpochMilli());
    cluster
        .store()
        .update(draft -> {
          Environment before =
              draft
                  .on(Environment.SHELF, NAME)
                  .orElseGet(() -> new Environment(NAME, arn, definition, id, List.of()));
          draft.put(
              Environment.SHELF,
              NAME,
              before.with(definition, id).deploying(id, "after " + id, now));
        });
  }

  @Override
  public void assertDone(Catalog seen) {
    for (Environment daemon : seen.all(Environment.SHELF)) {
      ServiceWork.assertRuns(
          seen.liveTasks(cluster.name(), daemon.group()),
          daemon.group(),
          daemon.present().orElseThrow().id(),
          cluster.instances().size());
    }
  }
}
