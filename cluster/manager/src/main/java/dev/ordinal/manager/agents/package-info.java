/** Connections to agents. */
@NullMarked
package dev.ordinal.manager.agents;

import org.jspecify.annotations.NullMarked;
