/** Runs all schedulers on one cluster, with failures. */
@NullMarked
package dev.ordinal.cloud.together;

import org.jspecify.annotations.NullMarked;
