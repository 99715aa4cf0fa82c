/** Tests that run several programs together. Each is in the package of the code that it tests. */
@NullMarked
package dev.ordinal.integration;

import org.jspecify.annotations.NullMarked;
