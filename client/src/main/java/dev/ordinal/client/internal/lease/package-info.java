/** Keeps leases alive, and builds locks and elections on them. */
@Internal
@NullMarked
package dev.ordinal.client.internal.lease;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
