package dev.ordinal.server.read;

import dev.ordinal.server.error.RequestFailure;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Receives the result of waiting for a snapshot. Exactly one of the two is called. It may run on
 * the apply thread or on an event loop, so it must not block.
 *
 * @param ready gets the order ID to read at
 */
public record ReadCallback(LongConsumer ready, Consumer<RequestFailure> failed) {}
