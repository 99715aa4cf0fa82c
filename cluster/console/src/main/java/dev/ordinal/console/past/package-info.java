/** The clusters at earlier moments, and the undo log that makes them quick to read. */
@NullMarked
package dev.ordinal.console.past;

import org.jspecify.annotations.NullMarked;
