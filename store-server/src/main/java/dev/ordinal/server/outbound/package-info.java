/**
 * Backpressure for replies. gRPC copies a reply into direct memory as soon as it is sent, even if
 * the client does not read. So every reply passes through here, is counted, and waits for capacity
 * on its connection.
 */
@NullMarked
package dev.ordinal.server.outbound;

import org.jspecify.annotations.NullMarked;
