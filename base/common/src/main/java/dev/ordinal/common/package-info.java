/** Small utilities that the client, the servers and the tools share. */
@Internal
@NullMarked
package dev.ordinal.common;

import org.jspecify.annotations.NullMarked;
