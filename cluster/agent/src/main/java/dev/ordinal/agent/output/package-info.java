/** Keeps the output of containers in bounded files, and sends it to managers. */
@NullMarked
package dev.ordinal.agent.output;

import org.jspecify.annotations.NullMarked;
