/** The fixture that starts the programs of integration tests. */
@NullMarked
package dev.ordinal.testbed;

import org.jspecify.annotations.NullMarked;
