/** {@code ordinal replay}: plays a trace against schedulers, and compares the results. */
@NullMarked
package dev.ordinal.replay;

import org.jspecify.annotations.NullMarked;
