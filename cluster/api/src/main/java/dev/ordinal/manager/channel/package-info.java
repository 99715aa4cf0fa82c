/** Two-way channels from a caller through managers to an agent, for logs and shells. */
@NullMarked
package dev.ordinal.manager.channel;

import org.jspecify.annotations.NullMarked;
