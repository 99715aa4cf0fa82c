/** Builds the immutable views of a watch from the updates of pools. */
@Internal
@NullMarked
package dev.ordinal.client.internal.watch;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
