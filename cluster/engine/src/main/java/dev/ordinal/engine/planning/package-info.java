/** Planning chooses the instances for a work item, and counts the launches in flight. */
@Internal
@NullMarked
package dev.ordinal.engine.planning;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
