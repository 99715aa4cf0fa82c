/**
 * What all gRPC services share: the current caller, error encoding, concurrency limits and the
 * thread pool for reads.
 */
@NullMarked
package dev.ordinal.server.rpc.call;

import org.jspecify.annotations.NullMarked;
