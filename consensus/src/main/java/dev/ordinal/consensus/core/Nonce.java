package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Incarnation;

/**
 * The ID of one ReadIndex request. It is unique across disks, restarts and retries.
 *
 * @param boot the number of starts from this disk, including the current one
 * @param count the request's number within that process, from 1
 */
public record Nonce(Incarnation incarnation, long boot, long count) {}
