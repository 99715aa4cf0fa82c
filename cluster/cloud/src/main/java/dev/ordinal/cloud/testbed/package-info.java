/** Runs the programs of a cluster as processes, so that measurements and tests can kill them. */
@NullMarked
package dev.ordinal.cloud.testbed;

import org.jspecify.annotations.NullMarked;
