/**
 * Leases and sessions: granting, ending, keep-alives, and looking up the outcome of a transaction.
 */
@NullMarked
package dev.ordinal.server.rpc.lease;

import org.jspecify.annotations.NullMarked;
