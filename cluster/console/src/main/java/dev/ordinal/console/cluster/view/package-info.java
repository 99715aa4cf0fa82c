/** What the clusters' pages show, computed from their catalog. PURE. */
@NullMarked
package dev.ordinal.console.cluster.view;

import org.jspecify.annotations.NullMarked;
