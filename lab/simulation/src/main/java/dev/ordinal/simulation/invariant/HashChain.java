package dev.ordinal.simulation.invariant;

/** I10: the hash of every decided slot follows from the one before; so equal hash, equal log. */
record HashChain(Decisions decisions) implements Invariant {
  private static final String NAME = "I10 hash chain";

  @Override
  public void onDecided(long slot) {
    if (!decisions.at(slot).follows(decisions.hashThrough(slot - 1))) {
      throw new Violation(NAME, "slot %d: %s does not follow".formatted(slot, decisions.at(slot)));
    }
  }
}
