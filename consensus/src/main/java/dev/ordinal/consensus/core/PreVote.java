package dev.ordinal.consensus.core;

import java.util.TreeSet;

/**
 * Pre-vote (Ongaro, "Consensus: Bridging Theory and Practice", §9.6): a replica campaigns only if a
 * quorum would elect it, so a partitioned replica cannot disrupt a leader. Unlike Raft's, it
 * compares no logs, because a Paxos candidate learns missing entries in phase 1.
 *
 * <p>It asks again and again. The answer to an earlier request counts too, because a round trip may
 * take longer than the interval between two requests.
 */
final class PreVote {
  private final Local local;
  private final Acceptor acceptor;
  private final Election election;
  private final long firstRound;
  private final Retry retry;

  /** The voters whose grant has arrived since the last request. */
  private final TreeSet<Integer> granted = new TreeSet<>();

  /** How long it waits for other candidates when it is first granted; 0 once it has done so. */
  private long yieldTicks;

  /** It neither asks nor counts answers before this tick. */
  private long yieldsUntil;

  PreVote(Local local, Acceptor acceptor, Election election, long yieldTicks) {
    this.local = local;
    this.acceptor = acceptor;
    this.election = election;
    this.firstRound = election.nextRound(acceptor.promised());
    this.retry = new Retry(local);
    this.yieldTicks = local.others().isEmpty() ? 0 : yieldTicks;
  }

  void start() {
    retry.begin();
    ask();
  }

  void onTick() {
    if (retry.isDue() && local.ticks().now() >= yieldsUntil) {
      retry.repeat();
      ask();
    }
  }

  void onReply(int from, Message.ProbeReply reply) {
    if (reply.round() >= firstRound && reply.granted() && local.ticks().now() >= yieldsUntil) {
      granted.add(from);
      yieldIfGranted();
    }
  }

  boolean isGranted() {
    return local.configuration().quorums().elects(granted);
  }

  private void ask() {
    long round = election.nextRound(acceptor.promised());
    Message probe = new Message.Probe(local.configuration().number(), round);
    local.others().forEach(to -> local.outbox().send(to, probe));
    granted.clear();
    granted.add(local.self());
    yieldIfGranted();
  }

  /** Those who grant a pre-vote are about to start their own, so this time is enough for them. */
  private void yieldIfGranted() {
    if (yieldTicks > 0 && isGranted()) {
      yieldsUntil = local.ticks().now() + yieldTicks;
      yieldTicks = 0;
      granted.clear();
    }
  }
}
