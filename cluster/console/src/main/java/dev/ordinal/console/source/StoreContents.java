package dev.ordinal.console.source;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Timeline;
import dev.ordinal.console.view.StrictJson;
import dev.ordinal.manager.model.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a store holds, which decides the pages that apply.
 *
 * @param history {@link HistoryId#ANY} if the store has not told it
 * @param clusters the names of the active clusters of a cluster manager
 * @param retained null if the store has not told it
 */
public record StoreContents(
    HistoryId history, List<String> clusters, Timeline.@Nullable Span retained) {
  /** The prefix of all that a cluster manager keeps. */
  public static final Key CLUSTERS = Key.of("ecs/");

  static final StoreContents UNKNOWN = new StoreContents(HistoryId.ANY, List.of(), null);

  private static final int CLUSTERS_MAX = 1_000;

  /** Needs no leader. What the console itself may not read counts as absent. */
  static StoreContents read(OrdinalClient client) {
    Snapshot now = client.snapshot(Consistency.latest());
    return new StoreContents(
        unlessRefused(now::history, HistoryId.ANY),
        unlessRefused(() -> clusters(now), List.of()),
        unlessRefused(
                () -> Optional.of(client.timeline().retained()), Optional.<Timeline.Span>empty())
            .orElse(null));
  }

  private static List<String> clusters(Snapshot now) {
    return now.scan(KeyRange.prefix(CLUSTERS.text() + "clusters/"))
        .limit(CLUSTERS_MAX)
        .flatMap(row -> StrictJson.read(row, Cluster.class).stream())
        .filter(Cluster::isActive)
        .map(Cluster::clusterName)
        .toList();
  }

  /** A store of release 0.2.0 calls a request that it does not know invalid. */
  private static <T> T unlessRefused(Supplier<T> read, T otherwise) {
    try {
      return read.get();
    } catch (OrdinalException e) {
      if (e.kind() == OrdinalException.Kind.REFUSED || e.kind() == OrdinalException.Kind.INVALID) {
        return otherwise;
      }
      throw e;
    }
  }
}
