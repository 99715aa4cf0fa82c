package dev.ordinal.journal.store;

/** Rows that hold allocations of one pool, in the state at the order ID {@code order}. */
public record HolderPage(long order, ScanPage page) {}
