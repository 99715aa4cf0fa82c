/**
 * Measures this replica's disk, hears of the others', and holds back writes that would fill one.
 */
@NullMarked
package dev.ordinal.server.disk;

import org.jspecify.annotations.NullMarked;
