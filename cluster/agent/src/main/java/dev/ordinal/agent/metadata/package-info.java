/** The task metadata endpoint, version 4: tells a container about itself and its task. */
@NullMarked
package dev.ordinal.agent.metadata;

import org.jspecify.annotations.NullMarked;
