/** What every test JVM has. JUnit finds its listeners as services. */
@NullMarked
package dev.ordinal.testsupport;

import org.jspecify.annotations.NullMarked;
