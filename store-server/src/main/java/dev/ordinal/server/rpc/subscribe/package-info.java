/**
 * The method {@code Subscribe}. Subscribers pull from the journal, so a slow client falls behind
 * and needs no buffer.
 */
@NullMarked
package dev.ordinal.server.rpc.subscribe;

import org.jspecify.annotations.NullMarked;
