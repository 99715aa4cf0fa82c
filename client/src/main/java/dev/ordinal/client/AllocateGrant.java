package dev.ordinal.client;

import org.jspecify.annotations.Nullable;

/**
 * Lets {@code role} read the keys that begin with {@code prefix}, and allocate from the pools among
 * them. It does not allow changing a pool, or forcing an allocation. It needs feature level 0.8.
 *
 * @param prefix null: all keys
 * @see AccessControl#entries
 */
public record AllocateGrant(String role, @Nullable Key prefix) implements AccessEntry {}
