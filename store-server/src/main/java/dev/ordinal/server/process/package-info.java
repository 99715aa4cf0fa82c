/** Settings of the whole JVM that a replica's process needs, and that an embedded store omits. */
@NullMarked
package dev.ordinal.server.process;

import org.jspecify.annotations.NullMarked;
