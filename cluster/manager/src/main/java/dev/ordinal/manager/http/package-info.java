/** The manager's HTTP server: signed requests, and websockets for agents. */
@NullMarked
package dev.ordinal.manager.http;

import org.jspecify.annotations.NullMarked;
