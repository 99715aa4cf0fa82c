/** Builds the immutable views of a mirror from the records of a feed, and detects gaps. */
@Internal
@NullMarked
package dev.ordinal.client.internal.mirror;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
