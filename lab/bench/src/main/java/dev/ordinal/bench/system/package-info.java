/**
 * What a system must offer to be measured: replicas that are started, and a thin client; and
 * Ordinal itself.
 */
@NullMarked
package dev.ordinal.bench.system;

import org.jspecify.annotations.NullMarked;
