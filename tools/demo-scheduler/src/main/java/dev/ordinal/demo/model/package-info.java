/** The input and the result of the demo: nodes, tasks with requests, and placements. PURE. */
@NullMarked
package dev.ordinal.demo.model;

import org.jspecify.annotations.NullMarked;
