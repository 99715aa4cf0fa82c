/** Makes a store of a backup. */
@NullMarked
package dev.ordinal.backup.restore;

import org.jspecify.annotations.NullMarked;
