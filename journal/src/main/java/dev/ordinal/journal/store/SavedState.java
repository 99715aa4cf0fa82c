package dev.ordinal.journal.store;

import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import java.util.List;

/** A head, and the leases after its slot, ascending by ID. Rows can be read at its order ID. */
public record SavedState(Head head, List<LeaseImage> leases) {}
