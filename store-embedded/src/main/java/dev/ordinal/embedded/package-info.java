/** A store inside the JVM of another program. */
@NullMarked
package dev.ordinal.embedded;

import org.jspecify.annotations.NullMarked;
