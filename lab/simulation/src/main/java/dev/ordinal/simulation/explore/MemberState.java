package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.entry.EntryHash;
import java.util.List;
import java.util.stream.Stream;

/**
 * A state of one member. Replicas cannot be copied, but they are pure, so a state stores the moves
 * that lead to it and can be reproduced.
 *
 * @param path the moves from the start of {@code life}
 * @param moves the possible moves besides messages, commands and crashes
 */
record MemberState(
    int number,
    int self,
    Life life,
    List<Move> path,
    ReplicaView view,
    List<EntryHash> decided,
    DiskContent disk,
    List<Move> moves) {
  /** The state in which {@code member} is after {@code path}. */
  MemberState(int number, int self, Life life, List<Move> path, Member member) {
    this(
        number,
        self,
        life,
        path,
        member.view(),
        member.decided(),
        member.disk(),
        member.ownMoves());
  }

  /** The state that {@code next} leads to, where {@code member} is. */
  MemberState after(Move next, int nextNumber, Member member) {
    List<Move> longer = Stream.concat(path.stream(), Stream.of(next)).toList();
    return new MemberState(nextNumber, self, life, longer, member);
  }

  /** A replica in this state. */
  Member rebuild(Scope scope, Numbers<Envelope> envelopes) {
    Member member = new Member(scope, self, life, envelopes);
    path.forEach(member::perform);
    return member;
  }
}
