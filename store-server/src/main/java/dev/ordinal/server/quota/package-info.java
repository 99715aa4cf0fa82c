/** Derives the quota of a store from the disks of its members, and tells how full it is. PURE. */
@NullMarked
package dev.ordinal.server.quota;

import org.jspecify.annotations.NullMarked;
