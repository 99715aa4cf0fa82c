package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Nonce;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.quorum.Configuration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A read is allowed only after a deciding quorum, the leader among them, has echoed heartbeats that
 * left after the read was asked for; away from the leader, after such an answer of a leader to a
 * question that left later than that. This makes reads linearizable. A violation shows even if no
 * other leader was elected meanwhile. With leases it need not be so; then nobody else can have been
 * elected when the leader answers, by what the disks have promised.
 */
final class ConfirmedReads implements Invariant {
  private static final String NAME = "a read is confirmed after it began";

  private record Beat(Ballot ballot, long readSequence, long sentTick) {}

  private final Configurations configurations;
  private final Leaderships leaderships;
  private final Map<Long, Long> asked = new HashMap<>();
  private final Map<Beat, Long> left = new HashMap<>();
  private final Map<Ballot, Map<Integer, Long>> echoed = new HashMap<>();
  private final Map<Nonce, Long> questions = new HashMap<>();

  /** By disk: when the latest of its questions left that was answered. */
  private final Map<Integer, Long> answered = new HashMap<>();

  /** Numbers reads, questions and heartbeats in the order in which they began. */
  private long moment;

  private boolean leases;

  ConfirmedReads(Configurations configurations, Leaderships leaderships) {
    this.configurations = configurations;
    this.leaderships = leaderships;
  }

  void allowLeases() {
    leases = true;
  }

  /** A caller asked a process where it may read. */
  void onAsked(long ticket) {
    asked.put(ticket, ++moment);
  }

  @Override
  public void onLeave(int member, Message message) {
    if (message instanceof Message.Heartbeat beat) {
      Beat sent = new Beat(beat.ballot(), beat.readSequence(), beat.sentTick());
      left.putIfAbsent(sent, ++moment);
    } else if (message instanceof Message.HeartbeatReply reply) {
      Beat heard = new Beat(reply.ballot(), reply.readSequence(), reply.sentTick());
      long when = left.getOrDefault(heard, 0L);
      echoed.computeIfAbsent(reply.ballot(), _ -> new TreeMap<>()).merge(member, when, Math::max);
    } else if (message instanceof Message.ReadQuestion(Nonce nonce)) {
      questions.putIfAbsent(nonce, ++moment);
    } else if (message instanceof Message.ReadAnswer(Nonce nonce, long _, long _)) {
      long began = questions.getOrDefault(nonce, Long.MAX_VALUE);
      requireConfirmed(member, began, message);
      answered.merge(Math.toIntExact(nonce.incarnation().low()), began, Math::max);
    }
  }

  @Override
  public void onStep(ReplicaStep step) {
    for (Action effect : step.effects()) {
      if (effect instanceof Action.Answer(long ticket, RequestAnswer.ReadableAt _)) {
        long began = asked.getOrDefault(ticket, Long.MAX_VALUE);
        if (answered.getOrDefault(step.member(), 0L) <= began) {
          requireLeading(step, effect);
          requireConfirmed(step.member(), began, effect);
        }
      }
    }
  }

  private static void requireLeading(ReplicaStep step, Action answer) {
    if (step.view().role() != ReplicaView.Role.LEADER) {
      throw new Violation(
          NAME, "no leader has told disk %d what it says: %s".formatted(step.member(), answer));
    }
  }

  /** The leader on disk {@code member} has been heard by a quorum since {@code began}. */
  private void requireConfirmed(int member, long began, Object said) {
    Ballot ballot = leaderships.lastOf(member);
    ConfigurationRange range = configurations.numbered(ballot.configuration());
    Map<Integer, Long> echoes = echoed.getOrDefault(ballot, Map.of());
    Set<Integer> confirming = new TreeSet<>();
    if (range != null) {
      for (Configuration.Member voter : range.configuration().members()) {
        int disk = Configurations.diskOf(voter);
        boolean votes = Configurations.votes(range.configuration(), disk);
        if (votes && (disk == member || echoes.getOrDefault(disk, 0L) > began)) {
          confirming.add(voter.node());
        }
      }
    }
    boolean confirmed = range != null && range.configuration().quorums().decides(confirming);
    boolean leased = leases && range != null && !isChallenged(ballot, range.configuration());
    if (!confirmed && !leased) {
      throw new Violation(
          NAME,
          "member %d in %s says %s, confirmed by %s only"
              .formatted(member, ballot, said, confirming));
    }
  }

  /** Whether enough voters have promised a higher ballot for somebody to be elected in it. */
  private boolean isChallenged(Ballot ballot, Configuration configuration) {
    Set<Integer> others =
        configurations.voters(configuration, disk -> disk.promised().compareTo(ballot) > 0);
    return configuration.quorums().elects(others);
  }
}
