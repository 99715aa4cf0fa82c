/**
 * Lets any replica take writes, for clients that do not follow redirects. {@code WriteRouter} hands
 * a write to {@code LeaderWrites}: directly on the leader, and through {@code LeaderLink} and
 * {@code ForwardedCall} on a follower. store-server/README.md has the rules.
 */
@NullMarked
package dev.ordinal.server.forward;

import org.jspecify.annotations.NullMarked;
