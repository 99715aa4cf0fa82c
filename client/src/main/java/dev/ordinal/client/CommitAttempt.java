package dev.ordinal.client;

import java.util.Optional;

/**
 * The result of {@link OrdinalClient#attemptAsync}.
 *
 * @param present after a conflict, a view of the current state. The rows that the transaction read
 *     came with the refusal; others are fetched on demand. Empty if the store sent no rows
 */
public record CommitAttempt(Outcome outcome, Optional<ReadView> present) {}
