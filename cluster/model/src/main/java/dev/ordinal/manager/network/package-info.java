/** The records of a cluster's network, names and file systems, and the pools of addresses. PURE. */
@Internal
@NullMarked
package dev.ordinal.manager.network;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
