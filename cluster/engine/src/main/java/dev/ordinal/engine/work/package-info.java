/** These types say what a scheduler gives to the engine, and what it gets back. */
@Internal
@NullMarked
package dev.ordinal.engine.work;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
