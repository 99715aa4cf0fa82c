/**
 * The load generator of {@code cloud load}. It measures through the ECS API and the agent protocol,
 * so it works with any release. Only the preload writes to the store itself.
 */
@NullMarked
package dev.ordinal.cloud.load;

import org.jspecify.annotations.NullMarked;
