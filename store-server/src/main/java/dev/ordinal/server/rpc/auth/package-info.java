/**
 * Authenticates and authorizes gRPC calls, and serves {@code ordinal.admin.v1.Access}, which
 * changes the rules.
 */
@NullMarked
package dev.ordinal.server.rpc.auth;

import org.jspecify.annotations.NullMarked;
