package dev.ordinal.manager.timers;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ManagerRow;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import java.net.URI;
import java.util.List;

/** Records the release of a separate manager, and those of older ones, which cannot do that. */
public final class VersionRecorder implements Runnable {
  private final ClusterStore store;
  private final ManagerVersion own;
  private final boolean isSeparate;

  /** Each counts once, because its row outlasts it by some seconds. */
  private List<ManagerRow> recorded = List.of();

  public VersionRecorder(ClusterStore store, URI url, boolean isSeparate) {
    this.isSeparate = isSeparate;
    this.store = store;
    this.own = ManagerVersion.at(url.toString(), ClusterLevel.OWN_RELEASE);
  }

  @Override
  public void run() {
    List<ManagerRow> older =
        ManagerRow.all(store.latest()).filter(each -> each.release() == null).toList();
    older.stream()
        .filter(each -> !recorded.contains(each) && !each.version().address().equals(own.address()))
        .forEach(each -> Versions.putManager(store, each.version()));
    recorded = older;
    if (isSeparate) {
      Versions.putManager(store, own);
    }
  }
}
