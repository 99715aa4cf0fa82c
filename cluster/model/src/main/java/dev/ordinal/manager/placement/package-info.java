/** Translates task definitions and requests into the terms of placement. PURE. */
@NullMarked
package dev.ordinal.manager.placement;

import org.jspecify.annotations.NullMarked;
