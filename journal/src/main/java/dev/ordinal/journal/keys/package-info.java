/** A hash index over keys that are stored in byte arrays. */
@NullMarked
package dev.ordinal.journal.keys;

import org.jspecify.annotations.NullMarked;
