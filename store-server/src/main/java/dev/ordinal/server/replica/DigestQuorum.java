package dev.ordinal.server.replica;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.record.Digest;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Detects a diverged state by comparing the replicas' digests at the same slot (I13). The majority
 * of the voters decides, because any single one may be wrong. Safe for use by several threads.
 */
public final class DigestQuorum {
  /** Slots that are multiples of this are compared; digests are chained, so none goes unseen. */
  public static final int STRIDE = 64;

  /** How many slots' digests are kept. A replica that lags further is checked later. */
  private static final int SLOTS_MAX = 64;

  /** The result of the comparison at one slot. */
  public enum Finding {
    /** Too few voters have reported. */
    OPEN,
    AGREED,
    /** A majority of the voters has another state than this replica. */
    OUTVOTED,
    /** All voters have reported, and no majority agrees, so the correct state is unknown. */
    NO_MAJORITY
  }

  private final int self;
  private final NavigableMap<Long, Map<Integer, Digest>> said = new TreeMap<>();

  public DigestQuorum(int self) {
    this.self = self;
  }

  /**
   * {@code node}, which may be this one, says that its state at {@code slot} has {@code digest}.
   */
  public synchronized Finding hear(int node, long slot, Digest digest, Configuration now) {
    said.computeIfAbsent(slot, _ -> new TreeMap<>()).put(node, digest);
    if (said.size() > SLOTS_MAX) {
      said.pollFirstEntry();
    }
    Map<Integer, Digest> there = said.get(slot);
    return there == null ? Finding.OPEN : compare(there, now);
  }

  private Finding compare(Map<Integer, Digest> there, Configuration now) {
    Digest own = there.get(self);
    if (own == null) {
      return Finding.OPEN;
    }
    Collection<Digest> votes =
        there.entrySet().stream()
            .filter(vote -> now.isVoter(vote.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    int majority = now.voters().size() / 2 + 1;
    for (Digest digest : votes) {
      if (Collections.frequency(votes, digest) >= majority) {
        return digest.equals(own) ? Finding.AGREED : Finding.OUTVOTED;
      }
    }
    boolean complete = !votes.isEmpty() && votes.size() == now.voters().size();
    return complete ? Finding.NO_MAJORITY : Finding.OPEN;
  }
}
