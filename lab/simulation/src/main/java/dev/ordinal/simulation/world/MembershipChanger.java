package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Configuration.Member;
import dev.ordinal.consensus.quorum.Configuration.Role;
import dev.ordinal.consensus.quorum.CountingQuorums;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The operator of the group. At random moments it adds and removes members, changes their roles and
 * transfers the lead. It also loses disks, but never so many that the group could not continue.
 */
final class MembershipChanger implements Asker {
  private final WorldContext context;
  private final Chance chance;
  private final Machines machines;
  private final Clients clients;
  private final FaultAtlas atlas;
  private @Nullable Configuration lastAsked;

  MembershipChanger(
      WorldContext context, Chance chance, Machines machines, Clients clients, FaultAtlas atlas) {
    this.context = context;
    this.chance = chance;
    this.machines = machines;
    this.clients = clients;
    this.atlas = atlas;
    Conditions.Changes changes = context.conditions().changes();
    context.repeat(chance, changes.change(), this::change);
    context.repeat(chance, changes.wipe(), this::wipe);
    context.repeat(chance, changes.transfer(), this::transfer);
  }

  private void change() {
    Machine machine = leaderOrAny();
    ReplicaView view = machine.view();
    if (view == null || view.configuration().members().isEmpty()) {
      return;
    }
    Configuration again = lastAsked;
    Configuration next = again != null && chance.oneIn(12) ? again : next(view.configuration());
    lastAsked = next;
    boolean dryRun = chance.oneIn(8) || !atlas.suffices(next);
    if (!dryRun) {
      atlas.onAsked(next);
    }
    context.fault(machine.number(), SimulatedFault.CHANGE_OF_MEMBERS);
    long ticket = clients.start(this, machine);
    machine.post(new Event.Reconfigure(ticket, next, dryRun));
  }

  private void transfer() {
    Machine machine = leaderOrAny();
    long ticket = clients.start(this, machine);
    context.fault(machine.number(), SimulatedFault.HANDOVER);
    machine.post(new Event.TransferRequested(ticket, chance.pick(machines).node()));
  }

  private Machine leaderOrAny() {
    List<Machine> leaders = machines.stream().filter(Machine::leads).toList();
    return leaders.isEmpty() || chance.oneIn(8) ? chance.pick(machines) : chance.pick(leaders);
  }

  /** Changes up to three seats. Each new member gets the disk that its node has now. */
  private Configuration next(Configuration before) {
    Map<Integer, Member> seats = new TreeMap<>();
    before.members().forEach(member -> seats.put(member.node(), member));
    for (int edits = chance.between(1, 3); edits > 0; edits--) {
      Machine machine = chance.pick(machines);
      int what = chance.between(0, 5);
      if (what == 0) {
        seats.remove(machine.node());
      } else {
        int priority = context.conditions().changes().priorities() ? chance.between(0, 2) : 0;
        Role role = what < 3 ? Role.LEARNER : Role.VOTER;
        seats.put(
            machine.node(), new Member(machine.node(), role, priority, machine.incarnation(), ""));
      }
    }
    List<Integer> voters =
        seats.values().stream().filter(one -> one.role() == Role.VOTER).map(Member::node).toList();
    if (voters.isEmpty()) {
      int last = before.voters().getFirst();
      seats.put(last, machineSeat(last));
      voters = List.of(last);
    }
    return new Configuration(
        before.number() + 1, List.copyOf(seats.values()), chance.pick(voters), quorums(voters));
  }

  private Member machineSeat(int node) {
    return new Member(node, Role.VOTER, 0, machines.of(node).incarnation(), "");
  }

  private CountingQuorums quorums(List<Integer> voters) {
    int count = voters.size();
    if (chance.oneIn(5)) {
      int electing = chance.between(1, count);
      return new CountingQuorums(count, electing, count - electing + 1);
    }
    return CountingQuorums.majorities(count);
  }

  private void wipe() {
    Machine machine = chance.pick(machines);
    if (atlas.maySpare(machine)) {
      machines.wipe(machine.node());
      if (chance.oneIn(2)) {
        machines.of(machine.node()).start();
      }
    }
  }
}
