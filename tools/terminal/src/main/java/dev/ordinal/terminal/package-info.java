/** How every program of {@code ./ordinal} reads its words, and tells what it could not do. */
@NullMarked
package dev.ordinal.terminal;

import org.jspecify.annotations.NullMarked;
