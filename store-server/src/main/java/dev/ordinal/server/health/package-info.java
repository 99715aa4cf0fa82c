/** Decides whether a replica makes progress, from samples of its state. PURE. */
@NullMarked
package dev.ordinal.server.health;

import org.jspecify.annotations.NullMarked;
