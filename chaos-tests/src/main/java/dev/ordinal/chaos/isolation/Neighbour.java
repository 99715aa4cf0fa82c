package dev.ordinal.chaos.isolation;

import static dev.ordinal.chaos.isolation.Time.MILLISECOND;

import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.simulation.conditions.Chance;

/** One connection of a greedy program. It replaces each proposal as soon as it may. */
final class Neighbour {
  private static final long ROUND_TRIP = MILLISECOND / 5;

  private final Habit habit;
  private final Sender sender;
  private final Chance chance;
  private final Leader leader;
  private final Checks checks;

  Neighbour(Habit habit, Sender sender, Chance chance, Leader leader, Checks checks) {
    this.habit = habit;
    this.sender = sender;
    this.chance = chance;
    this.leader = leader;
    this.checks = checks;
  }

  void start() {
    for (int i = 0; i < habit.depth(); i++) {
      submit();
    }
  }

  private void submit() {
    Time time = leader.time();
    if (time.isOver()) {
      return;
    }
    Attempt attempt = new Attempt();
    Waiter waiter = Waiter.of(sender, time.now(), habit.timeout(), () -> attempt.isGone);
    long cost = drawCost();
    if (habit.givesUp()) {
      time.after(chance.between(0, 2_000) * MILLISECOND, attempt::giveUp);
    }
    leader.offer(
        new Proposal(
            habit.shape(),
            cost,
            waiter,
            committed -> {
              checks.answered(waiter, committed ? cost : 0);
              attempt.end(committed ? ROUND_TRIP : chance.between(10, 500) * MILLISECOND);
            }));
  }

  /** Many cheap deletions lower the estimate, and a large one then comes as a surprise. */
  private long drawCost() {
    return habit.varies() ? habit.cost() / chance.pick(1, 5, 100, 100, 1_000, 1_000) : habit.cost();
  }

  private final class Attempt {
    private boolean isGone;
    private boolean hasEnded;

    void giveUp() {
      isGone = true;
      end(0);
    }

    void end(long pause) {
      if (!hasEnded) {
        hasEnded = true;
        leader.time().after(pause, Neighbour.this::submit);
      }
    }
  }
}
