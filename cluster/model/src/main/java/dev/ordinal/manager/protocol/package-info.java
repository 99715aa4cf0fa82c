/**
 * The messages between managers and agents, in the protocol of the Amazon ECS container agent.
 * PURE.
 */
@Internal
@NullMarked
package dev.ordinal.manager.protocol;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
