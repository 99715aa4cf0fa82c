/**
 * The engine starts the tasks of all requests and schedulers. {@link dev.ordinal.engine.Round}
 * shows a whole pass.
 */
@Internal
@NullMarked
package dev.ordinal.engine;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
