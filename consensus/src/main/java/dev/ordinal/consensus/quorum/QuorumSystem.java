package dev.ordinal.consensus.quorum;

import java.util.Set;

/**
 * Which sets of voters can elect a leader (phase 1) and decide a slot (phase 2). Safety requires
 * only that every electing quorum intersects every deciding quorum (Howard, Malkhi and Spiegelman,
 * "Flexible Paxos", 2016, §3).
 */
public interface QuorumSystem {
  /** Whether promises of {@code members} end phase 1. */
  boolean elects(Set<Integer> members);

  /** Whether acceptances by {@code members} decide; such a set also confirms a leader's reads. */
  boolean decides(Set<Integer> members);
}
