/**
 * The event loop of a client, the transport that a simulation replaces, and the futures that
 * complete on that loop.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.loop;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
