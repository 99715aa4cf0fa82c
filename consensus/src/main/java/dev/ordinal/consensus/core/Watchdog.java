package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.QuorumSystem;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader must step down because its entries are not decided, or not applied.
 * Heartbeats cannot show this: they are small, and touch no disk.
 *
 * <p>A plain timeout would also depose the leader of a group whose disks are all slow, and then its
 * successor. So the time without progress counts against the leader only while a quorum of the
 * other voters is not itself working on the missing entry, and could therefore do better.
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

  /** The ticks of the current wait in which they could not. */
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
      // A wait that is the leader's own fault may confirm a slow pace, but must not establish one.
      pace.note(Math.max(excusedTicks, Math.min(blamedTicks + excusedTicks, pace.ticks())));
    }
    if (learner.applied() > applied || !waits) {
      applied = learner.applied();
      blamedTicks = 0;
      excusedTicks = 0;
      return null;
    }
    if (couldDoBetter(peers)) {
      blamedTicks++;
    } else {
      excusedTicks++;
    }
    return verdict();
  }

  /** A voter that is silent counts as able, because only its link to the leader may be broken. */
  private boolean couldDoBetter(Collection<Peer> peers) {
    long slot = applied + 1;
    Set<Integer> able = new TreeSet<>();
    for (Peer peer : peers) {
      boolean done = (slot > learner.decided() ? peer.matched() : peer.applied()) >= slot;
      if (done || !peer.isWorking(pace.allowance())) {
        able.add(peer.member());
      }
    }
    QuorumSystem quorums = local.configuration().quorums();
    return quorums.elects(able) && quorums.decides(able);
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
