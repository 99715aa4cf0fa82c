package dev.ordinal.manager.model;

import org.jspecify.annotations.Nullable;

/**
 * Where tasks should go: {@code random}, {@code least-fragmented}, or {@code spread} or {@code
 * binpack} with a field.
 */
public record PlacementStrategy(@Nullable String type, @Nullable String field) {}
