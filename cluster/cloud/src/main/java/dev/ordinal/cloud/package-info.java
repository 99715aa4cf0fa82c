/** A whole cloud on one machine: store, manager, schedulers and agents. */
@NullMarked
package dev.ordinal.cloud;

import org.jspecify.annotations.NullMarked;
