/** The console's mirror of the clusters. All viewers share it. */
@NullMarked
package dev.ordinal.console.cluster.source;

import org.jspecify.annotations.NullMarked;
