/**
 * Checks the build against what users rely on: the programs and data of releases, and the examples,
 * commands and links of the documentation.
 */
@NullMarked
package dev.ordinal.compatibility;

import org.jspecify.annotations.NullMarked;
