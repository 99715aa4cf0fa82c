package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.ReplicaView;

/**
 * Finds messages that can no longer have an effect, as a ballot that its leader has left is never
 * resumed (rule R9) and a promise never decreases (I5). Removing them merges states that differ in
 * nothing else.
 */
final class Obsolete {
  private Obsolete() {}

  /** Whether {@code envelope}, pending between members in these states, is obsolete. */
  static boolean isObsolete(Envelope envelope, ReplicaView from, ReplicaView to) {
    return !tellsOfSuccessor(envelope.message(), from, to)
        && switch (envelope.message()) {
          case Message.Promise promise ->
              !owns(envelope.to(), to, promise.ballot()) || to.role() == ReplicaView.Role.LEADER;
          case Message.Accepted accepted ->
              !owns(envelope.to(), to, accepted.ballot()) || isKnown(envelope.from(), accepted, to);
          case Message.Reject reject -> !owns(envelope.to(), to, reject.ballot());
          case Message.HeartbeatReply reply -> !owns(envelope.to(), to, reply.ballot());
          case Message.Report report -> !owns(envelope.to(), to, report.ballot());
          case Message.Prepare prepare -> isOver(envelope.from(), prepare.ballot(), from, to);
          case Message.FromLeader said -> isOver(envelope.from(), said.ballot(), from, to);
          case Message.Resigned(Ballot ballot) -> ballot.compareTo(to.promised()) < 0;
          case Message.Closed closed -> closed.successor() <= number(to);
          case Message.Transfer _, Message.Probe _, Message.ProbeReply _, Message.Learning _ ->
              false;
        };
  }

  /** Whether the receiver would tell the sender of a newer configuration. */
  private static boolean tellsOfSuccessor(Message message, ReplicaView from, ReplicaView to) {
    long said = message.configuration();
    return said != Message.ANY && said < number(to) && number(from) < number(to);
  }

  private static long number(ReplicaView view) {
    return view.configuration().number();
  }

  /** Whether the receiver would reject {@code ballot}, without an effect on its leader. */
  private static boolean isOver(int owner, Ballot ballot, ReplicaView from, ReplicaView to) {
    return ballot.compareTo(to.promised()) < 0 && !owns(owner, from, ballot);
  }

  /** Whether {@code member} leads or campaigns in {@code ballot}. */
  private static boolean owns(int member, ReplicaView view, Ballot ballot) {
    boolean active =
        view.role() == ReplicaView.Role.LEADER || view.role() == ReplicaView.Role.CANDIDATE;
    return active && ballot.node() == member && view.promised().equals(ballot);
  }

  private static boolean isKnown(int from, Message.Accepted accepted, ReplicaView leader) {
    for (ReplicaView.Peer peer : leader.peers()) {
      if (peer.member() == from) {
        return peer.matched() >= accepted.matched() && peer.applied() >= accepted.applied();
      }
    }
    return false;
  }
}
