/** The commands of Blox's demo CLI, with the original's arguments and output. */
@NullMarked
package dev.ordinal.blox.demo;

import org.jspecify.annotations.NullMarked;
