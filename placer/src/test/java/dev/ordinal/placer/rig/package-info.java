/** A placer over a journal in memory, on one thread and with a virtual clock. */
@NullMarked
package dev.ordinal.placer.rig;

import org.jspecify.annotations.NullMarked;
