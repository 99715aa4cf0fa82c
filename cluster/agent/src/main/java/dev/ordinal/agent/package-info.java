/** The agent of a container instance: runs the tasks that a cluster manager sends. */
@NullMarked
package dev.ordinal.agent;

import org.jspecify.annotations.NullMarked;
