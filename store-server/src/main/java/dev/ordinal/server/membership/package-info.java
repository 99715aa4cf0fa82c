/** Plans membership changes, and decides which nodes are admitted. PURE. */
@NullMarked
package dev.ordinal.server.membership;

import org.jspecify.annotations.NullMarked;
