package dev.ordinal.manager.catalog;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import java.util.Optional;
import java.util.function.Function;

/**
 * The past of the clusters, for programs of release 0.3.0. It keeps nothing, and asks the store.
 *
 * @deprecated use {@link ClusterStore#at}
 */
@Deprecated
public final class CatalogHistory<T> {
  private final ClusterStore store;
  private final OrdinalClient client;
  private final TaskSummarizer<T> summarizer;
  private final long bytesMax;

  /** The moments from the order ID {@code oldest} on can be read. */
  public record Coverage(long oldest, boolean growing, long bytes, long bytesMax) {}

  CatalogHistory(
      ClusterStore store, OrdinalClient client, TaskSummarizer<T> summarizer, long bytesMax) {
    this.store = store;
    this.client = client;
    this.summarizer = summarizer;
    this.bytesMax = bytesMax;
  }

  public HistoryId historyId() {
    return store.latest().view().history();
  }

  public long floor() {
    return client.admin().retention().status().range().floor().value();
  }

  public Coverage coverage() {
    return new Coverage(floor(), false, 0, bytesMax);
  }

  /** The state at {@code order}; empty unless it is retained and leads to {@code present}. */
  public Optional<RewoundCatalog<T>> at(long order, Catalog present) {
    return present.view().history().equals(historyId())
            && floor() <= order
            && order <= present.order()
        ? Optional.of(new RewoundCatalog<>(store.at(order).view(), present, summarizer))
        : Optional.empty();
  }

  /** Returns what {@code stored} finds in the range. */
  public Optional<Key> firstKey(
      ReadView snapshot, KeyRange range, Function<KeyRange, Optional<Key>> stored) {
    return stored.apply(range);
  }

  /** Returns false, because no work is ever left. */
  public boolean maintain() {
    return false;
  }
}
