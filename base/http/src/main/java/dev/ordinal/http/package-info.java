/** The HTTP listener of all servers, its limits and its origin check. */
@NullMarked
package dev.ordinal.http;

import org.jspecify.annotations.NullMarked;
