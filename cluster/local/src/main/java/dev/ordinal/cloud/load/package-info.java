/**
 * The load generator of {@code cloud load}. It uses only the ECS API and the agent protocol, so it
 * can measure any release.
 */
@NullMarked
package dev.ordinal.cloud.load;

import org.jspecify.annotations.NullMarked;
