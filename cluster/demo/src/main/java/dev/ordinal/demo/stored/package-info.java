/** A workload as the records of a cluster manager: written once, and read back for checks. */
@NullMarked
package dev.ordinal.demo.stored;

import org.jspecify.annotations.NullMarked;
