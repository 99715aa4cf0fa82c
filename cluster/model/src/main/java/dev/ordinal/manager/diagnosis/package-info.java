/** PURE. Says what is wrong with a service or task. */
@Internal
@NullMarked
package dev.ordinal.manager.diagnosis;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
