/** The one place where the cluster manager adds to the command line of the store. */
@NullMarked
package dev.ordinal.cli.extension;

import org.jspecify.annotations.NullMarked;
