package dev.ordinal.console.cluster.source;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.cluster.view.Contention;
import dev.ordinal.console.cluster.view.StrictJson;
import dev.ordinal.console.source.Authors;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.source.StoreContents;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The mirror of the clusters, and the work that keeps it current. It ends with its sources. */
public final class ClusterSources {
  /** The prefix of all that a cluster manager keeps. */
  public static final Key KEYS = Key.of("ecs/");

  private static final int CLUSTERS_MAX = 1_000;
  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);

  /** The history index takes up to a fifth of the heap. */
  private static final long HISTORY_BYTES = Runtime.getRuntime().maxMemory() / 5;

  /** How often a complete history index drops the moments below the store's floor. */
  private static final Duration TRIM_INTERVAL = Duration.ofSeconds(5);

  private final Sources store;
  private final OnDemand<ClusterMirror> clusters;
  private final boolean keepsMirror;
  private volatile List<String> names = List.of();
  private Winners winners;

  /** Whether the history index has more to read or to free. */
  private boolean isIndexing;

  /**
   * @param keepsMirror whether the mirror is loaded at the start and kept without viewers
   * @param shared the mirror of other programs in this process; empty: it has its own
   */
  public ClusterSources(Sources store, boolean keepsMirror, Optional<ClusterStore> shared) {
    this.store = store;
    this.keepsMirror = keepsMirror;
    this.winners = new Winners(store.client(), store.authors());
    Supplier<ClusterStore> rows =
        () -> shared.map(ClusterStore::share).orElseGet(() -> new ClusterStore(store.client()));
    this.clusters =
        new OnDemand<>(() -> new ClusterMirror(rows.get(), HISTORY_BYTES), ClusterMirror::close);
    store.onClose(clusters::drop);
    store.addSurvey(this::survey);
    store.repeat(
        () -> clusters.ifLoaded().ifPresent(ClusterMirror::refresh),
        _ ->
            clusters.ifLoaded().isPresent() || store.isWatched() ? REFRESH_INTERVAL : Sources.TICK);
    store.repeat(this::maintainHistory, work -> isIndexing ? work : TRIM_INTERVAL);
  }

  public OrdinalClient client() {
    return store.client();
  }

  /** The names of the active clusters. They are known before the mirror is loaded. */
  public List<String> names() {
    return names;
  }

  /** Waits until the mirror is loaded, or throws {@link Denied}. */
  public ClusterMirror clusters() {
    return clusters.get();
  }

  /** Why the clusters could not be loaded; empty if nothing has failed. */
  public Optional<String> clustersFailure() {
    return clusters.failure();
  }

  public Optional<ClusterMirror> clustersIfLoaded() {
    return clusters.ifLoaded();
  }

  /** A number that changes whenever the mirror has something new to show. */
  public int version() {
    return clusters.ifLoaded().map(ClusterMirror::latest).hashCode();
  }

  /** The history of the store; {@link HistoryId#ANY} while the mirror still has another one. */
  public HistoryId history() {
    HistoryId ofStore = store.contents().history();
    HistoryId ofMirror =
        clusters.ifLoaded().map(mirror -> mirror.history().historyId()).orElse(ofStore);
    return ofMirror.equals(ofStore) ? ofStore : HistoryId.ANY;
  }

  /** Who won each of these defeats, as far as that is known. */
  public Map<Contention.Defeat, String> winners(List<Contention.Defeat> defeats) {
    return winnersOfThisHistory().of(defeats);
  }

  private synchronized Winners winnersOfThisHistory() {
    Authors authors = store.authors();
    if (!winners.uses(authors)) {
      winners = new Winners(store.client(), authors);
    }
    return winners;
  }

  private void survey() {
    if (store.isWatched() || (keepsMirror && clusters.ifLoaded().isEmpty())) {
      names = StoreContents.unlessRefused(this::readNames, List.of());
      if (!names.isEmpty()) {
        var _ = clusters.load();
      }
    } else if (!keepsMirror && store.isAbandoned()) {
      clusters.drop();
    }
  }

  private List<String> readNames() {
    return store
        .snapshot(OptionalLong.empty())
        .scan(KeyRange.prefix(KEYS.text() + "clusters/"))
        .limit(CLUSTERS_MAX)
        .flatMap(row -> StrictJson.read(row, Cluster.class).stream())
        .filter(Cluster::isActive)
        .map(Cluster::clusterName)
        .toList();
  }

  /** It rests as long as a batch took, which leaves time for pages and for the store's commits. */
  private void maintainHistory() {
    isIndexing = false; // It stays so after a failure.
    isIndexing = clusters.ifLoaded().map(mirror -> mirror.history().maintain()).orElse(false);
  }
}
