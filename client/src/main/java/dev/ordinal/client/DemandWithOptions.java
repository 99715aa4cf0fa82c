package dev.ordinal.client;

import java.util.List;

/** The result of {@link AllocationRequest#forced} and {@link AllocationRequest#distinct}. */
record DemandWithOptions(Amounts amounts, List<Key> pools, int count, boolean isForced)
    implements AllocationRequest {}
