/** The commands {@code .ci/run} and {@code .ci/check}. They need only the JDK, and no build. */
@NullMarked
package dev.ordinal.ci;

import org.jspecify.annotations.NullMarked;
