package dev.ordinal.simulation.explore;

import dev.ordinal.simulation.trace.Fingerprint;
import java.util.Arrays;
import java.util.List;

/**
 * A state of the whole group. A pending message can arrive at any later time or never, which covers
 * delay, loss and reordering. Once it has arrived it is removed, unless it is to arrive twice.
 */
final class GroupState {
  /** The used part of the {@link Scope}; repeats are messages chosen to arrive twice. */
  record Spent(int commands, int changes, int crashes, int repeats) {
    Spent after(Move move, boolean again) {
      return new Spent(
          commands + (move instanceof Move.Propose ? 1 : 0),
          changes + (move instanceof Move.Reconfigure ? 1 : 0),
          crashes + (move instanceof Move.Crash ? 1 : 0),
          repeats + (again ? 1 : 0));
    }
  }

  /** The state of each member, by number. */
  private final int[] members;

  /** One bit for each pending message. */
  private final long[] pool;

  private final Spent spent;
  private final int chain;

  private GroupState(int[] members, long[] pool, Spent spent, int chain) {
    this.members = members;
    this.pool = pool;
    this.spent = spent;
    this.chain = chain;
  }

  /** The first state. */
  GroupState(int[] members) {
    this(members.clone(), new long[0], new Spent(0, 0, 0, 0), 0);
  }

  int size() {
    return members.length;
  }

  /** The state of the member at {@code index}, by number. */
  int member(int index) {
    return members[index];
  }

  Spent spent() {
    return spent;
  }

  /** The longest sequence of decided entries known to any member, by its number. */
  int chain() {
    return chain;
  }

  boolean isUnderWay(int message) {
    int word = message >>> 6;
    return word < pool.length && (pool[word] & (1L << message)) != 0;
  }

  boolean areUnderWay(List<Integer> messages) {
    return messages.stream().allMatch(this::isUnderWay);
  }

  /** The first pending message from {@code message} on; -1 if there is none. */
  int nextUnderWay(int message) {
    for (int word = message >>> 6; word < pool.length; word++) {
      long bits = pool[word];
      if (word == message >>> 6) {
        bits &= -1L << message;
      }
      if (bits != 0) {
        return (word << 6) + Long.numberOfTrailingZeros(bits);
      }
    }
    return -1;
  }

  /**
   * Returns the state after {@code move} of the member at {@code index}. If the move was a message,
   * {@code again} keeps it for a second arrival.
   */
  GroupState after(int index, Move move, boolean again, Members.Outcome outcome) {
    int[] changed = members.clone();
    changed[index] = outcome.next().number();
    int words = pool.length;
    for (int message : outcome.sent()) {
      words = Math.max(words, (message >>> 6) + 1);
    }
    long[] left = Arrays.copyOf(pool, words);
    if (move instanceof Move.Deliver(int message) && !again) {
      left[message >>> 6] &= ~(1L << message);
    }
    for (int message : outcome.sent()) {
      left[message >>> 6] |= 1L << message;
    }
    return new GroupState(changed, left, spent.after(move, again), chain);
  }

  /** Returns the state without messages that can no longer have an effect. */
  GroupState tidied(Members members, Numbers<Envelope> envelopes) {
    for (int message = nextUnderWay(0); message >= 0; message = nextUnderWay(message + 1)) {
      Envelope envelope = envelopes.at(message);
      if (Obsolete.isObsolete(
          envelope,
          members.at(this.members[envelope.from() - 1]).view(),
          members.at(this.members[envelope.to() - 1]).view())) {
        pool[message >>> 6] &= ~(1L << message);
      }
    }
    return this;
  }

  GroupState withChain(int seen) {
    return new GroupState(members, pool, spent, seen);
  }

  /** Returns a fingerprint: equal for equal states, and almost certainly different for others. */
  long fingerprint() {
    long mixed =
        Fingerprint.mix(spent.commands, spent.changes, spent.crashes, spent.repeats, chain);
    for (int member : members) {
      mixed = Fingerprint.mix(mixed, member);
    }
    for (int word = 0; word < pool.length; word++) {
      if (pool[word] != 0) {
        mixed = Fingerprint.mix(mixed, word, pool[word]);
      }
    }
    return mixed;
  }
}
