/** A kit for your own scheduler: it decides what it wants, and the kit carries it out. */
@NullMarked
package dev.ordinal.kit;

import org.jspecify.annotations.NullMarked;
