/** Agents for tests that need many. */
@NullMarked
package dev.ordinal.agent.testing;

import org.jspecify.annotations.NullMarked;
