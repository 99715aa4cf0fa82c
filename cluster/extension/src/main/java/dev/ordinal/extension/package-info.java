/** The commands, options and rights that the cluster manager adds to the store's command line. */
@NullMarked
package dev.ordinal.extension;

import org.jspecify.annotations.NullMarked;
