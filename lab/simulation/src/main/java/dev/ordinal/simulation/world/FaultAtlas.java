package dev.ordinal.simulation.world;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Configuration.Member;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The fault atlas: the disks that the group can lose. The remaining members must always be able to
 * continue with every decided entry. Otherwise the simulator itself would cause a violation.
 */
final class FaultAtlas {
  private final WorldContext context;
  private final Machines machines;

  /** What was asked for and may still be decided. */
  private final List<Configuration> asked = new ArrayList<>();

  FaultAtlas(WorldContext context, Machines machines) {
    this.context = context;
    this.machines = machines;
  }

  /** {@code next} is about to be asked for. */
  void onAsked(Configuration next) {
    if (!asked.contains(next)) {
      asked.add(next);
    }
  }

  private List<Configuration> undecided() {
    long latest = context.oracle().latest().configuration().number();
    asked.removeIf(next -> next.number() <= latest);
    return asked;
  }

  boolean maySpare(Machine machine) {
    return canGoOn(one -> one != machine, _ -> true);
  }

  boolean maySpareState(Machine machine) {
    return canGoOn(_ -> true, one -> one != machine);
  }

  /** Some of {@code present} that could go on without all others, and seldom more than a quorum. */
  List<Machine> drawCore(Chance chance, List<Machine> present) {
    List<Machine> core = new ArrayList<>(present);
    List<Machine> rest = new ArrayList<>(present);
    while (!rest.isEmpty()) {
      Machine machine = chance.pick(rest);
      rest.remove(machine);
      core.remove(machine);
      if (chance.oneIn(6) || !canGoOn(core::contains, _ -> true)) {
        core.add(machine);
      }
    }
    return List.copyOf(core);
  }

  /**
   * Whether the sound ones among {@code spared} could go on without all others: whoever votes now,
   * and whoever will if something that was asked for is decided after all. What was decided before
   * the present configuration must be known to enough of its voters: those who decided it may be
   * the ones lost. Of the states beside the logs, {@code states} are left.
   */
  private boolean canGoOn(Predicate<Machine> spared, Predicate<Machine> states) {
    Predicate<Machine> disks = spared.and(FaultAtlas::isSound);
    Configuration latest = context.oracle().latest().configuration();
    Predicate<Machine> know =
        one -> one.disk().facts().range().configuration().number() >= latest.number();
    return undecided().stream().allMatch(next -> suffice(next, disks))
        && suffice(latest, disks.and(know))
        && machines.stream().filter(disks).allMatch(one -> hasState(one, disks, states));
  }

  /** Whether {@code machine} has a state that its log goes on from, or can get one. */
  private boolean hasState(Machine machine, Predicate<Machine> disks, Predicate<Machine> states) {
    long base = machine.disk().base().slot();
    return base == 0
        || (states.test(machine) && machine.twin().durableSlot() >= base)
        || machines.stream()
            .filter(disks.and(states).and(one -> one != machine))
            .anyMatch(one -> one.twin().durableSlot() >= Math.max(base, one.disk().base().slot()));
  }

  /** Whether {@code next} could go on with the disks that there are. */
  boolean suffices(Configuration next) {
    return suffice(next, FaultAtlas::isSound);
  }

  private static boolean isSound(Machine machine) {
    return !machine.disk().isRotten();
  }

  /**
   * Whether the voters of {@code configuration} that still have their disks, and are as {@code
   * test} says, suffice. What a leader heard of a disk a moment ago may be all that is left of it:
   * whoever lost it knows.
   */
  private boolean suffice(Configuration configuration, Predicate<Machine> test) {
    Set<Integer> left = new TreeSet<>();
    for (Member member : configuration.members()) {
      Machine machine = machines.of(member.node());
      boolean present = machine.incarnation().equals(member.incarnation());
      if (present && configuration.isVoter(member.node()) && test.test(machine)) {
        left.add(member.node());
      }
    }
    return configuration.quorums().elects(left) && configuration.quorums().decides(left);
  }
}
