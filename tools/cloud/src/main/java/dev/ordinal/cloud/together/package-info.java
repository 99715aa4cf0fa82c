/**
 * Runs all schedulers on one cluster, with failures. The command uses real processes, the test does
 * not.
 */
@NullMarked
package dev.ordinal.cloud.together;

import org.jspecify.annotations.NullMarked;
