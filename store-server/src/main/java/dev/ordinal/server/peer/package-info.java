/**
 * The peer transport: consensus messages as protobuf over gRPC streams, with one connection per
 * lane. Messages may be lost. They are never forged, reordered within a lane, or accepted from
 * another cluster.
 */
@NullMarked
package dev.ordinal.server.peer;

import org.jspecify.annotations.NullMarked;
