/** Runs the processes of a simulation one step at a time, in virtual time. */
@Internal
@NullMarked
package dev.ordinal.testkit.loop;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
