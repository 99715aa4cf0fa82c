package dev.ordinal.server.health;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells a stalled replica from a slow store.
 *
 * <p>Its patience grows with the time that the store has lately needed to decide an entry. That is
 * the pace of the majority's disks, so a replica may be as slow as the others, but not much slower.
 * Work is no stall: the time that a thread spends computing on one long slot or record does not
 * count.
 */
public final class StallDetector {
  /** The patience on a fast store. It outlasts an ordinary election. */
  static final Duration PATIENCE_MIN = Duration.ofSeconds(2);

  /** The name of the thread that applies slots. */
  public static final String APPLY = "apply";

  /** An entry may wait for earlier writes, and an election takes several writes in a row. */
  private static final int DECISIONS_AWAITED = 4;

  private static final long DECISION_NANOS_MAX = Duration.ofSeconds(5).toNanos();

  /** A longer gap between samples is a pause of the whole process, in which nothing could run. */
  private static final long STEP_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** This much of every slot counts, so that a replica which is always too slow is noticed. */
  private static final long LONG_SLOT_NANOS = Duration.ofMillis(600).toNanos();

  /** A thread that works on one thing for longer is in an endless loop. */
  private static final long WORK_NANOS_MAX = Duration.ofMinutes(1).toNanos();

  private final long restNanos;
  private final SlotAges undecided = new SlotAges();
  private final SlotAges unapplied = new SlotAges();

  /** The same slots on {@link #lagClockNanos}. */
  private final SlotAges lagging = new SlotAges();

  private final Map<String, Long> turnedNanos = new TreeMap<>();

  /** For each thread, when it last made a turn or worked. */
  private final Map<String, Long> movedNanos = new TreeMap<>();

  /** A clock that stands still while the replica works on a long slot. */
  private long lagClockNanos;

  private long slotBeganNanos;
  private boolean isApplying;
  private Sample last;
  private long nowNanos;
  private long ledNanos;
  private long leaderChangedNanos;
  private long appliedNanos;
  private long decisionNanos;
  private boolean isBehind;

  /**
   * The state of a replica.
   *
   * @param leader 0 if it knows none
   * @param logged the last slot in its log
   * @param decided the last slot that it knows to be decided, whether or not it has that slot
   * @param applied the last slot that readers see
   * @param turns for each thread that streams depend on, a count that grows while the thread runs
   * @param working those of these threads, and {@link #APPLY}, that have used a processor since the
   *     last sample
   */
  public record Sample(
      boolean leads,
      int leader,
      long logged,
      long decided,
      long applied,
      Map<String, Long> turns,
      Set<String> working) {}

  /** {@code rest} is the longest time that an idle thread takes for a turn. */
  public StallDetector(Sample first, Duration rest) {
    this.last = first;
    this.restNanos = rest.toNanos();
  }

  /** Takes the next sample, which is {@code elapsed} newer than the last one. */
  public Health next(Sample sample, Duration elapsed) {
    notePace(sample);
    long step = Math.min(elapsed.toNanos(), STEP_NANOS_MAX);
    nowNanos += step;
    noteWork(sample, step);
    noteChanges(sample);
    last = sample;
    long patience = PATIENCE_MIN.toNanos() + DECISIONS_AWAITED * decisionNanos;
    isBehind = isBehind(patience);
    return new Health(
        Duration.ofNanos(undecided.oldestNanos(nowNanos)),
        Duration.ofNanos(unapplied.oldestNanos(nowNanos)),
        Duration.ofNanos(patience),
        stall(patience));
  }

  /** Whether the replica has spent the time before the last sample working on a single slot. */
  public boolean isApplying() {
    return isApplying;
  }

  private void noteWork(Sample sample, long stepNanos) {
    boolean isSameSlot = sample.applied == last.applied && sample.applied < sample.decided;
    slotBeganNanos = isSameSlot ? slotBeganNanos : nowNanos;
    isApplying =
        isSameSlot && sample.working.contains(APPLY) && nowNanos - slotBeganNanos < WORK_NANOS_MAX;
    lagClockNanos += isApplying && nowNanos - slotBeganNanos > LONG_SLOT_NANOS ? 0 : stepNanos;
  }

  /** An entry that has waited for an election says nothing about the disks. */
  private void notePace(Sample sample) {
    long waited = undecided.oldestNanos(nowNanos);
    boolean hadOneLeader =
        sample.leader != 0
            && sample.leader == last.leader
            && nowNanos - waited >= leaderChangedNanos;
    if (sample.decided > last.decided && hadOneLeader) {
      decisionNanos = Math.max(Math.min(waited, DECISION_NANOS_MAX), decisionNanos / 4 * 3);
    }
  }

  private void noteChanges(Sample sample) {
    undecided.update(sample.decided, sample.logged, nowNanos);
    unapplied.update(sample.applied, sample.decided, nowNanos);
    lagging.update(sample.applied, sample.decided, lagClockNanos);
    ledNanos = sample.leader != 0 ? nowNanos : ledNanos;
    leaderChangedNanos = sample.leader != last.leader ? nowNanos : leaderChangedNanos;
    appliedNanos = sample.applied != last.applied ? lagClockNanos : appliedNanos;
    sample.turns.forEach((thread, turns) -> {
      if (!turnedNanos.containsKey(thread) || !turns.equals(last.turns.get(thread))) {
        turnedNanos.put(thread, nowNanos);
      }
      long still = nowNanos - turnedNanos.getOrDefault(thread, nowNanos);
      if (still == 0 || (sample.working.contains(thread) && still < WORK_NANOS_MAX)) {
        movedNanos.put(thread, nowNanos);
      }
    });
  }

  /**
   * A follower that still applies may lag twice as long. A leader that does is never behind: its
   * backpressure bounds the lag. The way back needs a smaller lag, so that a slow replica does not
   * keep attracting clients and dropping them.
   */
  private boolean isBehind(long patience) {
    long lag = lagging.oldestNanos(lagClockNanos);
    boolean applies = lagClockNanos - appliedNanos < patience;
    if (applies && last.leads) {
      return false;
    }
    if (isBehind) {
      return lag >= patience / 2;
    }
    return lag >= (applies ? 2 * patience : patience);
  }

  /** A hung thread comes first, because the rest of the sample may then be outdated. */
  private @Nullable Stall stall(long patience) {
    for (Map.Entry<String, Long> thread : movedNanos.entrySet()) {
      long still = nowNanos - thread.getValue();
      if (still >= patience + restNanos) {
        return new Stall(
            false,
            "its %s thread has been blocked for %s; check its disk"
                .formatted(thread.getKey(), seconds(still)));
      }
    }
    if (last.leader == 0 && nowNanos - ledNanos >= patience) {
      return new Stall(true, "it has had no leader for " + seconds(nowNanos - ledNanos));
    }
    return isBehind
        ? new Stall(
            false,
            "it has not applied slot %d, which was decided %s ago; check its disk and its network"
                .formatted(last.applied + 1, seconds(unapplied.oldestNanos(nowNanos))))
        : null;
  }

  private static String seconds(long nanos) {
    return Duration.ofNanos(nanos).toSeconds() + " s";
  }
}
