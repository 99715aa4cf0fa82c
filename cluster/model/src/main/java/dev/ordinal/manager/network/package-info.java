/** The records of a cluster's network, names and file systems, and the pools of addresses. PURE. */
@NullMarked
package dev.ordinal.manager.network;

import org.jspecify.annotations.NullMarked;
