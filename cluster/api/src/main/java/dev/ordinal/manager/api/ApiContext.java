package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * What all operations need: store, names, clock and limits.
 *
 * @param instancesMax how many container instances a new cluster may have
 */
public record ApiContext(ClusterStore store, Realm realm, InstantSource clock, long instancesMax) {
  public Moment now() {
    return new Moment(clock.millis());
  }

  /** Changes the clusters in one transaction, see {@link ClusterStore#change}. */
  public <T> T change(Function<Draft, T> body) {
    return store.change(body);
  }

  /** The state from which a read request is answered. */
  public Catalog read(ApiRequest request) {
    return request.atLeast() > 0 ? store.atLeast(request.atLeast()) : store.current();
  }
}
