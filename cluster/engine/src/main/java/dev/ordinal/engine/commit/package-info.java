/**
 * The commit code turns launches into guarded transactions, sends them, and reads their outcomes.
 */
@Internal
@NullMarked
package dev.ordinal.engine.commit;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
