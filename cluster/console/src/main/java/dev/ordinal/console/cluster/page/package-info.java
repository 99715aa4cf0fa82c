/** The requests of the clusters' pages. Each checks the viewer's rights, and returns a view. */
@NullMarked
package dev.ordinal.console.cluster.page;

import org.jspecify.annotations.NullMarked;
