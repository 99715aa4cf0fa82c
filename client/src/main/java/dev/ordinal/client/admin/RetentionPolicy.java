package dev.ordinal.client.admin;

import java.time.Duration;

/**
 * How much history a store retains. History beyond any of the limits may be removed; 0 means no
 * limit.
 *
 * @param ordersMax transactions
 * @param bytesMax bytes of the keys and values written, plus an overhead for each
 * @param ageMax of replicated time, in whole milliseconds
 */
public record RetentionPolicy(long ordersMax, long bytesMax, Duration ageMax) {}
