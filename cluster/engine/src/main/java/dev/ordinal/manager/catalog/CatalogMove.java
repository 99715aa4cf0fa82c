package dev.ordinal.manager.catalog;

/**
 * A state that was derived from an earlier or a later one.
 *
 * @param touched what may differ between the two
 * @deprecated use {@link ClusterStore#at}
 */
@Deprecated
public record CatalogMove(Catalog catalog, Touched touched) {}
