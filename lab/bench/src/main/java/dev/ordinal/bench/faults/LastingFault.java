package dev.ordinal.bench.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A row of the benchmark. No fault is ever repaired, and each leaves a healthy majority. */
enum LastingFault implements Row {
  KILLED_LEADER("the leader is killed", LastingFault::kill),
  SILENT_LEADER(
      "the leader's host loses power", (store, leader) -> cut(store, leader, Hosts.all(), 100)),
  FROZEN_LEADER("the leader freezes", (store, leader) -> store.replica(leader).freeze()),
  FROZEN_FOLLOWER("a follower freezes", (store, leader) -> store.replica(after(leader)).freeze()),
  CUT_LEADER(
      "the leader is cut off from its followers",
      (store, leader) -> cut(store, leader, Hosts.NODES, 100)),
  CUT_FOLLOWER(
      "a follower is cut off from the other replicas",
      (store, leader) -> cut(store, after(leader), Hosts.NODES, 100)),
  DEAF_LEADER(
      "the leader receives nothing from its followers",
      (store, leader) ->
          others(leader, Hosts.NODES).forEach(from -> store.hosts().drop(from, leader, 100))),
  BROKEN_LINK(
      "the link between the leader and one follower breaks",
      (store, leader) -> cut(store, leader, List.of(after(leader)), 100)),
  LOSSY_LEADER(
      "the leader's links to its followers lose 40 % of their packets",
      (store, leader) -> cut(store, leader, Hosts.NODES, 40)),
  MTU_LEADER(
      "the leader's port drops large packets",
      (store, leader) -> store.hosts().dropJumboFrames(leader)),
  MTU_FOLLOWER(
      "a follower's port drops large packets",
      (store, leader) -> store.hosts().dropJumboFrames(after(leader))),
  SLOW_LEADER(
      "the leader's syncs take 1 s",
      (store, leader) -> store.replica(leader).delaySyncs(Duration.ofSeconds(1))),
  HUNG_LEADER("the leader's disk hangs", LastingFault::hang),
  HUNG_FOLLOWER("a follower's disk hangs", (store, leader) -> hang(store, after(leader))),
  SLOW_DISKS("all syncs take 200 ms, and the leader is killed", LastingFault::kill) {
    @Override
    void prepare(HostedReplica replica) {
      replica.delaySyncs(Duration.ofMillis(200));
    }
  },
  BLOCKED_LOG("all logs are full pipes, and the leader is killed", LastingFault::kill) {
    @Override
    void prepare(HostedReplica replica) throws IOException {
      replica.blockLog();
    }
  };

  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Strike strike;

  private interface Strike {
    void on(HostedStore store, int leader);
  }

  LastingFault(String description, Strike strike) {
    this.description = description;
    this.strike = strike;
  }

  String description() {
    return description;
  }

  /** The size of the values that are written. */
  int valueBytes() {
    return this == MTU_LEADER || this == MTU_FOLLOWER ? 4096 : 100;
  }

  /** Applies the part of the fault that all replicas have before the measurement begins. */
  void prepare(HostedReplica replica) throws IOException {}

  void strike(HostedStore store, int leader) {
    strike.on(store, leader);
  }

  private static int after(int node) {
    return node % Hosts.NODES.size() + 1;
  }

  private static List<Integer> others(int node, List<Integer> hosts) {
    return hosts.stream().filter(host -> host != node).toList();
  }

  private static void kill(HostedStore store, int node) {
    store.replica(node).kill();
  }

  private static void hang(HostedStore store, int node) {
    store.replica(node).delaySyncs(Duration.ofDays(1));
  }

  private static void cut(HostedStore store, int node, List<Integer> hosts, int percent) {
    for (int other : others(node, hosts)) {
      store.hosts().drop(node, other, percent);
      store.hosts().drop(other, node, percent);
    }
  }
}
