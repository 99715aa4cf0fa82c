/** Runs containers: in Docker, as child processes, or simulated. */
@NullMarked
package dev.ordinal.agent.runtime;

import org.jspecify.annotations.NullMarked;
