/**
 * Snapshots that read from the store. Small reads share calls, and reads of hot keys queue at the
 * leader.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.read;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
