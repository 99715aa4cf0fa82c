package dev.ordinal.manager.catalog;

/**
 * A state that was derived from an earlier or a later one.
 *
 * @param touched what may differ between the two
 */
public record CatalogMove(Catalog catalog, Touched touched) {}
