/** Competing schedulers, which give their tasks to the engine and count the results. */
@NullMarked
package dev.ordinal.demo.run;

import org.jspecify.annotations.NullMarked;
