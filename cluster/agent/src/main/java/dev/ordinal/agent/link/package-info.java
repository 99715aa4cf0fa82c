/** The agent's connection to its manager: calls of the ECS API, and a websocket for tasks. */
@NullMarked
package dev.ordinal.agent.link;

import org.jspecify.annotations.NullMarked;
