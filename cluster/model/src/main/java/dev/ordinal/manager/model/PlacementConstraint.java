package dev.ordinal.manager.model;

import org.jspecify.annotations.Nullable;

/** Where tasks may go: {@code distinctInstance}, or {@code memberOf} with an expression. */
public record PlacementConstraint(@Nullable String type, @Nullable String expression) {}
