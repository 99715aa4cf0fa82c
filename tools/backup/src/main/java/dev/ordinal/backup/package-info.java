/** {@code ordinal backup}: saves a running store, and restores it to any moment. */
@NullMarked
package dev.ordinal.backup;

import org.jspecify.annotations.NullMarked;
