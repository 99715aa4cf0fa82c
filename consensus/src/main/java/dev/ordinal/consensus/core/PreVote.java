package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import java.util.TreeSet;

/**
 * Pre-vote (Ongaro, "Consensus: Bridging Theory and Practice", §9.6): a replica campaigns only if a
 * quorum would elect it, so a partitioned replica cannot disrupt a leader. Unlike Raft's, it
 * compares no logs, because a Paxos candidate learns missing entries in phase 1.
 */
final class PreVote {
  private final Local local;
  private final Configuration configuration;
  private final long round;
  private final TreeSet<Integer> granted = new TreeSet<>();

  PreVote(Local local, long round) {
    this.local = local;
    this.configuration = local.configuration();
    this.round = round;
    granted.add(local.self());
  }

  void start() {
    Message probe = new Message.Probe(configuration.number(), round);
    local.others().forEach(to -> local.outbox().send(to, probe));
  }

  void onReply(int from, Message.ProbeReply reply) {
    if (reply.round() == round && reply.granted()) {
      granted.add(from);
    }
  }

  boolean isGranted() {
    return configuration.quorums().elects(granted);
  }
}
