/**
 * Sends transactions in batches, and repeats each within a session until it has an outcome, so that
 * it takes effect at most once.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.commit;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
