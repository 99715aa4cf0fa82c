package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.function.Supplier;

/**
 * One transaction with the states around it, for readers of rows that the catalog does not know.
 * The catalogs read the store on demand, and are for one thread.
 *
 * @param written the keys that it has written, without those that it has deleted
 */
@Internal
public record Transition(
    Changed changed, List<Key> written, Supplier<Catalog> before, Supplier<Catalog> after) {}
