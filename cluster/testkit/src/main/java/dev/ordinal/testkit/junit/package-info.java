/** Gives JUnit tests a simulated cluster or an embedded store. */
@NullMarked
package dev.ordinal.testkit.junit;

import org.jspecify.annotations.NullMarked;
