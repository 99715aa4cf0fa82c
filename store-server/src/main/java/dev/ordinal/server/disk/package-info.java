/**
 * Measures this replica's disk, collects the peers' reports, and rejects writes that would fill a
 * disk.
 */
@NullMarked
package dev.ordinal.server.disk;

import org.jspecify.annotations.NullMarked;
