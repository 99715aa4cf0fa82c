/** The scheduling engine: it chooses instances for new tasks, and commits the choices. */
@NullMarked
package dev.ordinal.manager.launch;

import org.jspecify.annotations.NullMarked;
