/** Converts the model's records to JSON and back. */
@Internal
@NullMarked
package dev.ordinal.manager.json;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
