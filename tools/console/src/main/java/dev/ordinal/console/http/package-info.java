/** The console's HTTP server: its guards against other sites, its files and its streams. */
@NullMarked
package dev.ordinal.console.http;

import org.jspecify.annotations.NullMarked;
