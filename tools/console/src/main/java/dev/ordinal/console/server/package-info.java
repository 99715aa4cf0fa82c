/** The web console of a store: its verb, and the server that other programs embed. */
@NullMarked
package dev.ordinal.console.server;

import org.jspecify.annotations.NullMarked;
