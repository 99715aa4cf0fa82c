/** Plays a trace on the simulated cluster. */
@NullMarked
package dev.ordinal.replay.play;

import org.jspecify.annotations.NullMarked;
