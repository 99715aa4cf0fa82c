/**
 * PURE. What a caller asks of the placer, as placement.proto describes it. Constructors throw
 * {@link java.lang.IllegalArgumentException} with a message for that caller.
 */
@NullMarked
package dev.ordinal.placer.request;

import org.jspecify.annotations.NullMarked;
