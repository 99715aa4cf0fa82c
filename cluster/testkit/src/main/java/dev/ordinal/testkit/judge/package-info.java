/** Checks the rules of a simulated cluster, and explains a broken one. */
@Internal
@NullMarked
package dev.ordinal.testkit.judge;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
