/** Keeps a subscription open across failures of replicas, for mirrors, watches and programs. */
@Internal
@NullMarked
package dev.ordinal.client.internal.feed;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
