/**
 * Decides when ended tasks leave memory, and how large the archive may grow.
 * docs/containers/history.md states the rules for users.
 */
@Internal
@NullMarked
package dev.ordinal.manager.history;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
