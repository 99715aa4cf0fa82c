/** The agent's websocket to its manager, for tasks and channels. */
@NullMarked
package dev.ordinal.agent.link;

import org.jspecify.annotations.NullMarked;
