/** The cluster query language: conditions on container instances. PURE. */
@NullMarked
package dev.ordinal.scheduler.query;

import org.jspecify.annotations.NullMarked;
