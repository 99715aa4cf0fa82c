package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Interlude;

/** The changes that followed the newest order ID, {@code order}, through {@code slot}. */
public record LatestInterlude(long order, long slot, Interlude changes) {}
