/**
 * Authentication, authorization and per-identity quotas, independent of the transport.
 *
 * <p>{@code TokenVerifier} turns a JWT into a {@code Principal}. {@code Authorizer} checks each
 * {@code AuthorizedCall} against the replicated rules, which the pure package {@code access}
 * evaluates. {@code IdentityQuotas} limits what one identity may use, and {@code AuditLog} records
 * refusals and changes.
 */
@NullMarked
package dev.ordinal.server.auth;

import org.jspecify.annotations.NullMarked;
