/** Compiles an edit, and finds the tests that are nearest to it. */
@NullMarked
package dev.ordinal.ci.edit;

import org.jspecify.annotations.NullMarked;
