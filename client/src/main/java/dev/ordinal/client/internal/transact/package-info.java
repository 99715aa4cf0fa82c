/**
 * Runs the body of a transaction, records its reads and writes, and repeats it after a conflict.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.transact;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
