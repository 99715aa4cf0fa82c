/**
 * Reads and changes the records of clusters in the store. A scheduler reads a {@link
 * dev.ordinal.manager.catalog.Catalog}, and keeps its own rows on a {@link
 * dev.ordinal.manager.catalog.Shelf}. A reconciler writes through {@link
 * dev.ordinal.manager.catalog.ClusterStore}.
 */
@NullMarked
package dev.ordinal.manager.catalog;

import org.jspecify.annotations.NullMarked;
