package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.simulation.invariant.DiskFacts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a disk.
 *
 * @param hashes of the log through each slot, from slot 1 on
 */
record DiskContent(
    Ballot promised,
    Ballot accepted,
    ConfigurationRange range,
    long decided,
    List<EntryHash> hashes)
    implements DiskFacts {
  DiskContent {
    hashes = List.copyOf(hashes);
  }

  @Override
  public long length() {
    return hashes.size();
  }

  @Override
  public LogPoint base() {
    return LogPoint.START;
  }

  @Override
  public @Nullable EntryHash hashThrough(long slot) {
    if (slot == 0) {
      return EntryHash.START;
    }
    return slot <= length() ? hashes.get((int) slot - 1) : null;
  }
}
