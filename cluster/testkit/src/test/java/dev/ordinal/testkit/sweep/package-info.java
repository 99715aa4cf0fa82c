/** Runs the shipped schedulers on seeded workloads under all faults. */
@NullMarked
package dev.ordinal.testkit.sweep;

import org.jspecify.annotations.NullMarked;
