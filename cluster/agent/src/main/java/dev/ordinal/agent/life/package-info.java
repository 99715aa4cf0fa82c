/** Decides when the containers of a task start, restart and stop, and what is reported. PURE. */
@NullMarked
package dev.ordinal.agent.life;

import org.jspecify.annotations.NullMarked;
