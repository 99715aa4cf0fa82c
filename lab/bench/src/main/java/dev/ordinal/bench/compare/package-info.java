/** {@code bench compare}: systems side by side in one run. */
@NullMarked
package dev.ordinal.bench.compare;

import org.jspecify.annotations.NullMarked;
