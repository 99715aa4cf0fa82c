/** Example schedulers, one file each, to run or to start from. */
@NullMarked
package dev.ordinal.examples;

import org.jspecify.annotations.NullMarked;
