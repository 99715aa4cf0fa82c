/** The metrics of a manager and its clusters, and what tasks really use. */
@NullMarked
package dev.ordinal.manager.metrics;

import org.jspecify.annotations.NullMarked;
