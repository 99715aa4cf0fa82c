/**
 * Runs the core in production: threads, clocks, group commit and tickets. It makes no protocol
 * decisions. Start at {@link dev.ordinal.consensus.driver.ReplicaDriver}.
 */
@NullMarked
package dev.ordinal.consensus.driver;

import org.jspecify.annotations.NullMarked;
