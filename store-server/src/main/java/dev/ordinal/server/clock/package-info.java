/**
 * The replicated clock, which expires leases and sessions. The leader measures time on a monotonic
 * clock and proposes ticks. The state machine applies them.
 */
@NullMarked
package dev.ordinal.server.clock;

import org.jspecify.annotations.NullMarked;
