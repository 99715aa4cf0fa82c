/** The lines that the runner of {@code lab/ci} exchanges with test JVMs. They need only the JDK. */
@NullMarked
package dev.ordinal.testsupport.protocol;

import org.jspecify.annotations.NullMarked;
