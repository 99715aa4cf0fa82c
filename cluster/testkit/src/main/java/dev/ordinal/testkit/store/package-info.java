/** The real journal behind a simulated network, for the real client. */
@Internal
@NullMarked
package dev.ordinal.testkit.store;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
