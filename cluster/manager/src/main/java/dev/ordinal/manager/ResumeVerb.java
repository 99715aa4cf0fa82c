package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.diagnosis.Phrases;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster resume}. */
@Command(name = "resume", description = "Lets a paused scheduler go on.")
final class ResumeVerb extends StoreVerb {
  @Parameters(paramLabel = "SCHEDULER", description = "As 'ordinal cluster shares' names it.")
  private String scheduler = "";

  @Override
  void requireMore(Rights rights, String cluster) {
    rights.requireAll(true);
  }

  @Override
  int run(ClusterStore store, String cluster) {
    List<String> paused = List.copyOf(Sharing.policy(store.latest(), cluster).paused());
    boolean wasPaused = paused.contains(scheduler);
    new SharingControl(store, cluster).resume(scheduler);
    out()
        .printf(
            "scheduler %s %s%n",
            Printable.of(scheduler), wasPaused ? "is resumed" : "was not paused");
    if (!wasPaused) {
      err()
          .println(
              paused.isEmpty()
                  ? "No scheduler is paused."
                  : "Paused: %s.".formatted(Printable.line(Phrases.some(paused))));
    }
    return 0;
  }
}
