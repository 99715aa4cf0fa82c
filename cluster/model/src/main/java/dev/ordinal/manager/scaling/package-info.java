/** PURE. Decides how many tasks a service needs for its measured use. */
@Internal
@NullMarked
package dev.ordinal.manager.scaling;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
