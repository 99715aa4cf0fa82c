/** The configuration of a server as immutable values: members, addresses, timings and limits. */
@NullMarked
package dev.ordinal.server.config;

import org.jspecify.annotations.NullMarked;
