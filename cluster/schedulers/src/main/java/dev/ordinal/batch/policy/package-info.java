/**
 * The API for a custom job scheduler in Java. It needs only a manager, and the right to schedule.
 */
@NullMarked
package dev.ordinal.batch.policy;

import org.jspecify.annotations.NullMarked;
