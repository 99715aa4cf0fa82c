package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.QuorumSystem;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader must step down because its entries are not decided, or not applied.
 * Heartbeats cannot show this: they are small, and touch no disk.
 *
 * <p>A plain timeout would also depose the leader of a group whose disks are all slow, and then its
 * successor. So the time without progress counts against the leader only while a quorum of the
 * other voters is not itself working on the missing entry, and could therefore do better. The time
 * in which the state machine works on a long slot does not count, unless a write of the log is
 * overdue.
 */
final class Watchdog {
  /** The patience with entries, in maximum election timeouts. A hung own write gets only one. */
  private static final int STALL_TIMEOUTS = 3;

  private final Local local;
  private final Learner learner;
  private final Pace pace;
  private final int patienceFactor;

  /** The applied slot when the current wait began. */
  private long applied;

  /** The ticks of the current wait in which the others could have done better. */
  private long blamedTicks;

  /** Those of the blamed ticks in which a quorum of the others had already done better. */
  private long overtakenTicks;

  /** The ticks of the current wait in which the others could not have done better. */
  private long excusedTicks;

  Watchdog(Local local, Learner learner, long paceTicks, int patienceFactor) {
    this.local = local;
    this.learner = learner;
    this.pace = new Pace(local, paceTicks);
    this.patienceFactor = patienceFactor;
    this.applied = learner.applied();
  }

  /** The leader's basic timeout, which has doubled with each of its recent stalls. */
  long patienceTicks() {
    return (long) patienceFactor * local.timing().electionTicksMax();
  }

  Pace pace() {
    return pace;
  }

  /**
   * Returns the reason to step down, or null.
   *
   * @param waits whether the leader has commands or entries that it has not applied
   */
  Observation.@Nullable Reason onTick(boolean waits, Collection<Peer> peers) {
    pace.onTick();
    if (learner.applied() > applied) {
      // A wait that may be the leader's own fault can confirm a slow pace, but not establish one.
      long unexplained = blamedTicks + excusedTicks - overtakenTicks;
      pace.note(Math.max(excusedTicks, Math.min(unexplained, pace.ticks())));
    }
    if (learner.applied() > applied || !waits) {
      applied = learner.applied();
      blamedTicks = 0;
      overtakenTicks = 0;
      excusedTicks = 0;
      return null;
    }
    boolean writes =
        local.groups().oldestAge() <= pace.allowance() + local.timing().heartbeatTicks();
    if (learner.isApplying() && writes) {
      return null;
    }
    // A silent voter counts as able, because only its link to the leader may be broken.
    if (isQuorum(peers, peer -> isAhead(peer) || !peer.isWorking(pace.allowance()))) {
      blamedTicks++;
      overtakenTicks += isQuorum(peers, this::isAhead) ? 1 : 0;
    } else {
      excusedTicks++;
    }
    return verdict();
  }

  /** Whether {@code peer} has done its part for the entry that the leader waits for. */
  private boolean isAhead(Peer peer) {
    long slot = applied + 1;
    return (slot > learner.decided() ? peer.matched() : peer.applied()) >= slot;
  }

  private boolean isQuorum(Collection<Peer> peers, Predicate<Peer> test) {
    Set<Integer> voters = new TreeSet<>();
    peers.stream().filter(test).forEach(peer -> voters.add(peer.member()));
    QuorumSystem quorums = local.configuration().quorums();
    return quorums.elects(voters) && quorums.decides(voters);
  }

  private Observation.@Nullable Reason verdict() {
    long timeout = local.timing().electionTicksMax();
    long allowance = Pace.allowance(local.timing(), Math.max(pace.ticks(), excusedTicks));
    long writeAge = local.groups().oldestAge();
    if (Math.min(blamedTicks, writeAge) > timeout + allowance) {
      return Observation.Reason.DISK_STALLED;
    }
    long patience = patienceTicks();
    boolean hopeless = blamedTicks + excusedTicks > Pace.TIMEOUTS_MAX * patience + pace.allowance();
    return hopeless || blamedTicks > STALL_TIMEOUTS * patience + allowance
        ? Observation.Reason.NO_PROGRESS
        : null;
  }
}
