/**
 * The implementation of the client. {@code StoreClient} wires its parts together. From the bottom
 * up, they are:
 *
 * <ul>
 *   <li>{@code wire} and {@code loop}: encodings, and the one thread that does all I/O;
 *   <li>{@code call}: finds the replica for a call, and retries it;
 *   <li>{@code commit}, {@code read}, {@code feed}, {@code lease} and {@code placer}: the kinds of
 *       traffic;
 *   <li>{@code mirror}, {@code watch}, {@code transact} and {@code admin}: what is built on them.
 * </ul>
 */
@Internal
@NullMarked
package dev.ordinal.client.internal;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
