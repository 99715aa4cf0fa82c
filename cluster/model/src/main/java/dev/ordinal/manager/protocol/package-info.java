/**
 * The messages between managers and agents, in the protocol of the Amazon ECS container agent.
 * PURE.
 */
@NullMarked
package dev.ordinal.manager.protocol;

import org.jspecify.annotations.NullMarked;
