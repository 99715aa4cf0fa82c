/** A store without replicas, threads and disks, which only evaluates transactions. */
@NullMarked
package dev.ordinal.experiment.store;

import org.jspecify.annotations.NullMarked;
