package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.SharingControl;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster resume}. */
@Command(name = "resume", description = "Lets a paused scheduler go on.")
final class ResumeVerb extends StoreVerb {
  @Parameters(paramLabel = "SCHEDULER", description = "As 'ordinal cluster shares' names it.")
  private String scheduler = "";

  @Override
  int run(ClusterStore store, String cluster) {
    boolean wasPaused = Sharing.policy(store.latest(), cluster).isPaused(scheduler);
    new SharingControl(store, cluster).resume(scheduler);
    out()
        .printf(
            "scheduler %s %s%n",
            Printable.of(scheduler), wasPaused ? "is resumed" : "was not paused");
    return 0;
  }
}
