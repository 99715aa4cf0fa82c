/**
 * The client's side of the placer, which the leader hosts. {@code RemotePlacer} takes calls, and
 * {@code CallSender} carries them to the leader, over one stream after another. Requests with
 * functions pass {@code FunctionLayer} first, which turns them into data.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.placer;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
