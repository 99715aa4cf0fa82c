/** Carries HTTP calls and websockets between simulated agents and managers. */
@Internal
@NullMarked
package dev.ordinal.testkit.network;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
