/** The web console with the pages of clusters: its verb, and the server that programs embed. */
@NullMarked
package dev.ordinal.console;

import org.jspecify.annotations.NullMarked;
