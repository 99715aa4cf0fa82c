/** Reads and changes the records of clusters in the store. */
@NullMarked
package dev.ordinal.manager.catalog;

import org.jspecify.annotations.NullMarked;
