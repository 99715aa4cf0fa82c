/** The web console: its verb, and the server that other programs embed. */
@NullMarked
package dev.ordinal.console;

import org.jspecify.annotations.NullMarked;
