package dev.ordinal.manager.agents;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.directory.Directories;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.network.MachineReport;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of an agent's session that sends the directory, and stores the machine's reports. */
final class DirectorySession {
  private static final Logger LOG = LoggerFactory.getLogger(DirectorySession.class);

  private final ClusterStore store;
  private final Directories directories;
  private final AgentSession.Name name;
  private volatile @Nullable MachineReport newest;
  private @Nullable Runnable unsubscribe;

  DirectorySession(ClusterStore store, Directories directories, AgentSession.Name name) {
    this.store = store;
    this.directories = directories;
    this.name = name;
  }

  /** Takes a report, on any thread. */
  void take(@Nullable MachineReport report) {
    newest = report;
  }

  /** Subscribes an agent that has sent its first report, and stores the newest one. */
  void advance(Directories.Subscriber agent) {
    MachineReport report = newest;
    if (report == null) {
      return;
    } else if (unsubscribe == null) {
      unsubscribe = directories.subscribe(name.cluster(), agent);
    }
    Shelf<MachineReport> shelf = FeatureRows.REPORTS.in(name.cluster());
    try {
      if (!store.latest().on(shelf, name.instance()).orElse(MachineReport.NONE).equals(report)) {
        store.update(draft -> draft.put(shelf, name.instance(), report));
      }
    } catch (EcsException refused) {
      newest = null;
      LOG.atWarn()
          .addKeyValue("instance", name.instance())
          .addKeyValue("cause", refused.getMessage())
          .log("the report of a machine was not stored; its agent will send it again");
    }
  }

  void end() {
    Optional.ofNullable(unsubscribe).ifPresent(Runnable::run);
  }
}
