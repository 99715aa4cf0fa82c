/**
 * Chooses machines for tasks from a watch, commits the choices in batches, and waits or reserves
 * where nothing fits.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.placer;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
