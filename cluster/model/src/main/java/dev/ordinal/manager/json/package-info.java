/** Converts the model's records to JSON and back. */
@NullMarked
package dev.ordinal.manager.json;

import org.jspecify.annotations.NullMarked;
