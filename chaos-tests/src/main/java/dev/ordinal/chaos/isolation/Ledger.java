package dev.ordinal.chaos.isolation;

import dev.ordinal.server.backlog.Sender;
import dev.ordinal.simulation.invariant.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** All proposals of a run by their tickets. It checks what becomes of each. */
final class Ledger {
  private static final String ONCE = "each proposal is answered once";
  private static final String ORDER = "a sender's proposals keep their order";
  private static final String AWAITED = "only what is awaited is proposed";

  private final long slotBudget;
  private final Map<Long, Proposal> proposals = new HashMap<>();
  private final Set<Long> open = new HashSet<>();
  private final Set<Long> cutOff = new HashSet<>();
  private final Map<Sender, Long> lastApplied = new HashMap<>();

  Ledger(Scene scene) {
    this.slotBudget = scene.slotBudget();
  }

  boolean isSettled() {
    return open.isEmpty();
  }

  void offered(long ticket, Proposal proposal) {
    proposals.put(ticket, proposal);
    open.add(ticket);
  }

  void proposed(long ticket) {
    if (of(ticket).waiter().isGone().getAsBoolean()) {
      throw new Violation(AWAITED, "the client of ticket %d has given up".formatted(ticket));
    }
  }

  /** The leader's time for a slot. As in the journal, deletions beyond its budget are refused. */
  long costOf(List<Long> tickets) {
    long cost = 0;
    long deleting = 0;
    for (long ticket : tickets) {
      Proposal proposal = of(ticket);
      boolean deletes = proposal.shape().work().isOpenEnded();
      if (deletes && deleting >= slotBudget) {
        cutOff.add(ticket);
      } else {
        cost += proposal.cost();
        deleting += deletes ? proposal.cost() : 0;
      }
    }
    return cost;
  }

  void applied(long ticket) {
    Sender sender = of(ticket).waiter().sender();
    Long last = lastApplied.put(sender, ticket);
    if (last != null && last > ticket) {
      throw new Violation(ORDER, "ticket %d of %s follows %d".formatted(ticket, sender, last));
    }
    answer(ticket, !cutOff.contains(ticket));
  }

  void refused(long ticket) {
    answer(ticket, false);
  }

  private void answer(long ticket, boolean committed) {
    if (!open.remove(ticket)) {
      throw new Violation(ONCE, "ticket %d is answered again".formatted(ticket));
    }
    of(ticket).answered().accept(committed);
  }

  private Proposal of(long ticket) {
    return Objects.requireNonNull(proposals.get(ticket));
  }
}
