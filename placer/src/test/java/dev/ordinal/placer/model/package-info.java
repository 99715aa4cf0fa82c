/** A brute-force model of what the placer promises. It shares no code with the planner. */
@NullMarked
package dev.ordinal.placer.model;

import org.jspecify.annotations.NullMarked;
