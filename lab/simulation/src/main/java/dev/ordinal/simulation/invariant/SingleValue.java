package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.Map;

/**
 * I3, first half: a ballot proposes at most one value for a slot; and what a lower ballot has
 * decided, a higher one proposes unchanged (the core of Paxos: "Paxos Made Simple", property P2b).
 */
record SingleValue(Decisions decisions, Proposals proposals) implements Invariant {
  private static final String NAME = "I3 one value per slot and ballot";

  @Override
  public void onDecided(long slot) {
    for (var higher : proposals.above(decisions.ballot(slot)).entrySet()) {
      requireEqual(higher.getKey(), higher.getValue(), decisions.at(slot));
    }
  }

  private static void requireEqual(
      Ballot ballot, Map<Long, EntryHash> proposed, LoggedEntry decided) {
    EntryHash hash = proposed.get(decided.slot());
    if (hash != null && !hash.equals(decided.hash())) {
      throw new Violation(
          NAME,
          "ballot %s had proposed %s where now %s is decided below"
              .formatted(ballot, hash, decided));
    }
  }

  @Override
  public void onLeave(int member, Message message) {
    if (message instanceof Message.Proposal proposal) {
      proposal.entries().forEach(entry -> propose(proposal.ballot(), entry));
    }
  }

  private void propose(Ballot ballot, LoggedEntry logged) {
    long slot = logged.slot();
    EntryHash before = proposals.hashThrough(ballot, slot);
    if (before != null && !before.equals(logged.hash())) {
      throw new Violation(
          NAME, "ballot %s proposes %s, before it was %s".formatted(ballot, logged, before));
    }
    boolean decidedBelow =
        slot <= decisions.through() && decisions.ballot(slot).compareTo(ballot) <= 0;
    if (decidedBelow && !decisions.at(slot).hash().equals(logged.hash())) {
      throw new Violation(
          NAME,
          "ballot %s proposes %s where %s is decided"
              .formatted(ballot, logged, decisions.at(slot)));
    }
    proposals.add(ballot, slot, logged.hash());
  }
}
