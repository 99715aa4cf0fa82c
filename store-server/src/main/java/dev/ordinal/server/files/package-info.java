/** File system helpers: atomic replacement, syncing and hashing. */
@NullMarked
package dev.ordinal.server.files;

import org.jspecify.annotations.NullMarked;
