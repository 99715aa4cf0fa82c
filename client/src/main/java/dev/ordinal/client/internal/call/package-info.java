/**
 * Knows the replicas and their leader, adds the token and the identity of the store to each call,
 * and decides where and when a failed call is repeated.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.call;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
