/** What every test JVM has. JUnit finds these classes as services. */
@NullMarked
package dev.ordinal.testsupport;

import org.jspecify.annotations.NullMarked;
