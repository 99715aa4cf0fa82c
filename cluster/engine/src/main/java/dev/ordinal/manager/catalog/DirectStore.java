package dev.ordinal.manager.catalog;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Transacted;
import dev.ordinal.common.Internal;
import java.util.function.Function;

/**
 * Reads and changes clusters without a mirror, so it loads only what it is asked for. Its catalogs
 * have no indexes, and are for one thread. Only its transactions can read the keys of the archive.
 */
@Internal
public final class DirectStore implements Clusters {
  private final OrdinalClient client;
  private final Documents documents;

  /** The caller closes the client. */
  public DirectStore(OrdinalClient client) {
    this(client, new Documents(client.host().clock(), new ArchiveReader(client, null)));
  }

  private DirectStore(OrdinalClient client, Documents documents) {
    this.client = client;
    this.documents = documents;
  }

  /** Returns one that shares the client and the parsed records of {@code other}. */
  public static DirectStore beside(Clusters other) {
    return other instanceof DirectStore direct
        ? direct
        : new DirectStore(other.client(), other.latest().documents());
  }

  @Override
  public Catalog current() {
    ReadView view = new CachedView(client.snapshot());
    try {
      // It fixes the order ID, and shows whether the store answers this identity.
      var _ = view.get(ArchiveKeys.BYTES);
    } catch (OrdinalException failure) {
      throw StoreErrors.failed(failure);
    }
    return new CatalogRows(view, new Catalog(view, documents));
  }

  @Override
  public Catalog latest() {
    return current();
  }

  @Override
  public <T> T change(Function<Draft, T> body) {
    try {
      Transacted<T> done =
          Attribution.transact(
              client,
              view -> {
                GroupView writes = new GroupView(new CachedView(view));
                T result = body.apply(new Draft(writes, documents));
                writes.writeTo(view);
                return result;
              });
      long _ = StoreErrors.requireCommitted(done.outcome());
      return done.value();
    } catch (OrdinalException failure) {
      throw StoreErrors.failed(failure);
    }
  }

  @Override
  public OrdinalClient client() {
    return client;
  }

  Documents documents() {
    return documents;
  }
}
