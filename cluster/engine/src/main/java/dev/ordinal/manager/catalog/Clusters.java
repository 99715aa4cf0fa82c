package dev.ordinal.manager.catalog;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Internal;
import java.util.function.Function;

/** Reads and changes the clusters of a store, with or without a mirror. */
@Internal
public interface Clusters {
  /** Returns a state that includes everything acknowledged before this call. */
  Catalog current();

  /** Returns a state that includes the changes made through this object. */
  Catalog latest();

  /** Runs {@code body} and commits its changes. Runs it again if what it read has changed. */
  <T> T change(Function<Draft, T> body);

  OrdinalClient client();
}
