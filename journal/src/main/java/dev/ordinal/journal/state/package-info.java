/**
 * The deterministic state machine. It computes a slot's changes and outcomes from its commands and
 * the previous state, and assigns the order IDs. It reads the state through {@link
 * dev.ordinal.journal.state.StateView}, and uses no threads, clocks or I/O. PURE.
 */
@NullMarked
package dev.ordinal.journal.state;

import org.jspecify.annotations.NullMarked;
