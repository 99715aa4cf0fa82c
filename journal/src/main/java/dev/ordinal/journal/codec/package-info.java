/**
 * Converts the journal's values to and from protobuf. No other package of the journal uses
 * generated classes.
 */
@NullMarked
package dev.ordinal.journal.codec;

import org.jspecify.annotations.NullMarked;
