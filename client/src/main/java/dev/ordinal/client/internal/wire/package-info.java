/**
 * Encodes transactions, decodes rows, records, pools and refusals, and checks the limits. It has no
 * threads and does no I/O.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.wire;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
