package dev.ordinal.journal.state;

/**
 * A stored session, without its outcomes.
 *
 * @param id from 1, never used again
 * @param nonce the client's random number, which makes opening idempotent
 * @param ttlMillis how long it lives after its last use or keep-alive
 * @param acknowledgedThrough no sequence through this one is executed again
 * @param touchedSlot the slot of its last use or keep-alive
 * @param deadlineMillis the replicated time of its expiry; 0 until the next tick sets it
 */
public record SessionHeader(
    long id,
    long nonce,
    String name,
    long ttlMillis,
    long acknowledgedThrough,
    long touchedSlot,
    long deadlineMillis) {}
