package dev.ordinal.chaos.fault;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.Network;
import dev.ordinal.chaos.load.Load;
import dev.ordinal.chaos.load.RecordedLoad;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.MemberList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.awaitility.core.ConditionFactory;

/**
 * The store that faults are injected into.
 *
 * @param operator a client that is asked for the leader
 * @param load the clients that use the store
 * @param random selects the affected nodes
 */
public record FaultScene(
    ChaosCluster cluster, OrdinalClient operator, RecordedLoad load, RandomGenerator random) {
  /** For the faults that {@link Faults#withEtcdClients} leaves out. */
  Load nativeLoad() {
    if (load instanceof Load clients) {
      return clients;
    }
    throw new IllegalStateException("this fault needs clients of the native API");
  }

  /** The time that a store has to recover after the faults are removed. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration LOOK = Duration.ofMillis(50);

  /** The machine of the current leader. */
  public Machine leader() {
    return cluster.machine(list().leader());
  }

  /** All others than the leader, in random order. */
  List<Machine> followers() {
    int leader = list().leader();
    return drawn().stream().filter(machine -> machine.node() != leader).toList();
  }

  /** A random follower. */
  public Machine follower() {
    return followers().getFirst();
  }

  /** All machines, in random order. */
  public List<Machine> drawn() {
    List<Machine> machines = new ArrayList<>(cluster.machines());
    Collections.shuffle(machines, random);
    return machines;
  }

  /** Applies {@code change} to the connection from each of {@code some} to the {@code others}. */
  public void between(List<Machine> some, List<Machine> others, Network.Change change) {
    for (Machine one : some) {
      others.stream()
          .filter(other -> other.node() != one.node())
          .forEach(other -> change.apply(cluster.network(), one.node(), other.node()));
    }
  }

  /** Changes the network, until it is healed. */
  public Harm disturb(String what, Runnable change) {
    Network network = cluster.network();
    long before = network.harmed();
    change.run();
    return new Harm(
        what,
        () -> {
          network.heal();
          return network.harmed() > before;
        });
  }

  /** The same for all connections between replicas. */
  public Harm disturbAll(String what, Network.Change change) {
    return disturb(what, () -> between(cluster.machines(), cluster.machines(), change));
  }

  /** For people. */
  public static String names(List<Machine> machines) {
    return String.join(", ", machines.stream().map(one -> "node " + one.node()).toList());
  }

  /** How many may fail while the others can still commit. */
  public int spare() {
    return (cluster.machines().size() - 1) / 2;
  }

  /** The identity of the store. */
  String identity() {
    return list().cluster();
  }

  private static ConditionFactory awaiting(String what) {
    return await(what).atMost(PATIENCE).pollInterval(LOOK).ignoreException(OrdinalException.class);
  }

  /** The members as the leader lists them; waits for a leader. */
  MemberList list() {
    return awaiting("a leader that lists the members")
        .until(operator.admin().membership()::list, MemberList::byLeader);
  }

  /** Waits until {@code leader} has committed {@code count} more transactions. */
  void awaitOrders(Machine leader, long more) {
    String address = cluster.addresses().get(leader.node() - 1);
    long goal = operator.admin().status(address).current().value() + more;
    awaiting("%d more transactions at node %d".formatted(more, leader.node()))
        .until(() -> operator.admin().status(address).current().value() >= goal);
  }

  /** Waits until the disk fault of {@code machine} has struck more than {@code times}. */
  void awaitStrike(Machine machine, long times) {
    awaiting("the write of node %d that is to fail".formatted(machine.node()))
        .until(() -> machine.struck() > times);
  }

  /** Waits until {@code machine} answers clients, even if no other one does. */
  void awaitAnswer(Machine machine) {
    String address = cluster.addresses().get(machine.node() - 1);
    awaiting("node %d to answer".formatted(machine.node()))
        .until(() -> operator.admin().status(address).node() == machine.node());
  }

  /**
   * Waits until every voter runs and has caught up.
   *
   * @throws org.awaitility.core.ConditionTimeoutException if that takes longer than two minutes
   */
  public void awaitHealthy() {
    awaiting("all voters to be ready")
        .until(this::list, list -> list.members().stream().allMatch(this::isReady));
  }

  /** Just after it was killed, a node may still be listed as ready: it must answer itself. */
  private boolean isReady(MemberList.Member member) {
    MemberList.Progress progress = member.progress();
    return member.role() != MemberList.Role.VOTER
        || (progress != null
            && progress.ready()
            && operator.admin().status(member.address()).node() == member.node());
  }
}
