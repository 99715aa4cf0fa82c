package dev.ordinal.server.forward;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.RequestFailure;
import java.util.function.Consumer;

/**
 * Receives the result of a write. Exactly one of the two is called, once. It may run on the apply
 * thread or on an event loop, so it must not block.
 *
 * @param done gets the outcome, after this replica has applied the write
 * @param failed after {@link ErrorReason#UNDETERMINED} the write may still take effect; after any
 *     other reason it had none
 */
public record WriteCallback(Consumer<Outcome> done, Consumer<RequestFailure> failed) {}
