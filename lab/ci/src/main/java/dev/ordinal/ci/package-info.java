/** The queue from which {@code .ci/run} runs the integration tests of all modules. */
@NullMarked
package dev.ordinal.ci;

import org.jspecify.annotations.NullMarked;
