/** Generates the tables of docs/reference from the code. */
@NullMarked
package dev.ordinal.compatibility.reference;

import org.jspecify.annotations.NullMarked;
