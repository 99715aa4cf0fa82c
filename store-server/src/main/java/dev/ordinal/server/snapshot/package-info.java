/**
 * Snapshot transfer between replicas. A snapshot is taken with hard links, pulled file by file,
 * verified in a staging folder, and installed at the next start. docs/internals/storage.md shows
 * the folders.
 */
@NullMarked
package dev.ordinal.server.snapshot;

import org.jspecify.annotations.NullMarked;
