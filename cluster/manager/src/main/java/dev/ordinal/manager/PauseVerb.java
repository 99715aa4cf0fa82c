package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Entitlement;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster pause}. */
@Command(
    name = "pause",
    description = "Keeps a scheduler from starting and stopping tasks. Its tasks keep running.")
final class PauseVerb extends StoreVerb {
  @Parameters(
      paramLabel = "SCHEDULER",
      description = "services, jobs, daemons, the name of your own, or run-task for RunTask.")
  private String scheduler = "";

  @Override
  void requireMore(Rights rights, String cluster) {
    rights.requireAll(true);
  }

  @Override
  int run(ClusterStore store, String cluster) {
    new SharingControl(store, cluster).pause(scheduler);
    out().printf("scheduler %s is paused%n", scheduler);
    List<String> running =
        store.latest().schedulers().stream()
            .map(each -> each.scheduler())
            .distinct()
            .sorted()
            .toList();
    if (!scheduler.equals(Entitlement.RUN_TASK) && !running.contains(scheduler)) {
      err().println("No scheduler of this name runs now; see 'ordinal cluster schedulers'.");
      if (!running.isEmpty()) {
        err().printf("Running: %s.%n", Printable.line(Phrases.some(running)));
      }
    }
    return 0;
  }
}
