/**
 * The host of the placer, and its service in placement.proto. Event loops only queue frames. One
 * thread decodes them, drives the pure {@code Placer}, submits its commits, and sends its answers.
 */
@NullMarked
package dev.ordinal.server.rpc.place;

import org.jspecify.annotations.NullMarked;
