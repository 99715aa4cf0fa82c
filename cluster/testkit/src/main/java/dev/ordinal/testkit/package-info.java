/**
 * Tests schedulers in a simulated cluster. Begin with {@link dev.ordinal.testkit.SimulatedCluster}.
 */
@NullMarked
package dev.ordinal.testkit;

import org.jspecify.annotations.NullMarked;
