/** Reads a trace from CSV files, from a store's journal, or from a backup. */
@NullMarked
package dev.ordinal.replay.source;

import org.jspecify.annotations.NullMarked;
