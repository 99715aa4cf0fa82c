package dev.ordinal.simulation.conditions;

import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.quorum.Configuration;

/**
 * Everything that is fixed before a run starts. Durations are in moments, of which an undisturbed
 * clock has {@link #TICK} in a tick. Chances are per million.
 *
 * @param safetyTicks how long faults occur; after that, the group must make progress
 */
public record Conditions(
    Group group,
    Wire wire,
    Storage storage,
    Shell shell,
    Load load,
    Faults faults,
    int safetyTicks,
    Changes changes,
    CrashPoint crashPoint,
    Comparison comparison,
    Lasting lasting) {
  /** The moments in a tick. */
  public static final long TICK = 1_000;

  /** The microseconds that a tick stands for. */
  public static final long TICK_MICROS = 10_000;

  /** The moments in a millisecond. */
  public static final long MILLISECOND = 1_000 * TICK / TICK_MICROS;

  /** The number of nodes, including those that are not members. */
  public int nodes() {
    return group.members().nodes().size() + changes.spares();
  }

  /** The members and their settings. */
  public record Group(Configuration members, Settings settings) {}

  /**
   * The network.
   *
   * @param late the chance that a message takes up to {@code lateMax} instead
   * @param inOrder whether messages of one link keep their order, as on one connection
   * @param lostHint the chance that a member learns of the end of another's process
   */
  public record Wire(
      long delayMax,
      int loss,
      int duplication,
      int late,
      long lateMax,
      boolean inOrder,
      int lostHint) {}

  /**
   * The disks.
   *
   * @param syncMax how long a write takes at most
   * @param reportMax the longest time until the process learns that a write is durable
   * @param fused whether the process itself waits for each write, which makes both zero
   */
  public record Storage(long syncMax, long reportMax, boolean fused) {}

  /**
   * How a process treats the core.
   *
   * @param turnMax how long an event waits for its turn at most
   * @param turnEventsMax the most events of one step
   * @param driftPercent how much faster or slower than another a clock may run
   * @param applyMax how long the state machine takes for one turn at most
   * @param flush chance after each applied slot that the state becomes durable
   * @param crashAtEffect chance before each effect that the process ends
   */
  public record Shell(
      long turnMax,
      int turnEventsMax,
      int driftPercent,
      long applyMax,
      int flush,
      int crashAtEffect) {}

  /**
   * The clients.
   *
   * @param thinkMax between two operations of one client
   * @param patience after which a client believes that no answer comes
   * @param reads chance that an operation reads
   * @param bounded chance that a read may be a little old
   * @param repeats chance that a command with an unknown fate is proposed once more
   * @param operationsMax how many operations all clients together begin before calm
   */
  public record Load(
      int clients,
      long thinkMax,
      long patience,
      int reads,
      int bounded,
      int repeats,
      int operationsMax) {}

  /**
   * The faults, each as the mean number of ticks between two of them; 0: never.
   *
   * @param silence leaders that nobody hears for as long as an election may take
   * @param rot entries that a disk silently loses
   * @param snapshot members that fetch a snapshot without needing it
   * @param clockSet changes of a wall clock; never together with suspended machines, as a machine
   *     could then not know how long it was suspended
   * @param lastingMax the longest duration of a fault, in ticks
   * @param coreOnly whether only a quorum is healed at the end, while the others stay down
   */
  public record Faults(
      int crash,
      int powerCut,
      int pause,
      int suspension,
      int clockSet,
      int cutLinks,
      int silence,
      int bridge,
      int slowDisk,
      int syncError,
      int rot,
      int snapshot,
      int lastingMax,
      boolean coreOnly) {}

  /**
   * The changes of members, each as the mean number of ticks between two of them; 0: never.
   *
   * @param spares nodes that are not in the first configuration
   * @param change requested changes of the configuration
   * @param wipe lost disks, but never so many that a configuration could not continue
   * @param transfer requested handovers
   * @param priorities whether some voters are preferred
   */
  public record Changes(int spares, int change, int wipe, int transfer, boolean priorities) {}

  /**
   * A planned crash. The steps of a disk are: a write begins, is durable, is reported; a slot is
   * applied; a process opens its log.
   *
   * @param crashStep the step before which a process ends, counted over all disks; 0: none
   * @param crashKeeps how many pending writes become durable all the same
   * @param crashAgain the next step of the same disk before which the process ends again; 0: none
   */
  public record CrashPoint(int crashStep, int crashKeeps, int crashAgain) {
    static final CrashPoint NONE = new CrashPoint(0, 0, 0);
  }

  /**
   * Settings that make the throughput of two runs comparable.
   *
   * @param steady whether delays are fixed instead of drawn
   * @param missing the node that fails for good after a tenth of the time; 0: none
   */
  public record Comparison(boolean steady, int missing) {
    static final Comparison NONE = new Comparison(false, 0);
  }

  /**
   * The phase of lasting faults, in which only a chosen majority is healthy.
   *
   * @param lasting whether the run ends with this phase
   * @param healsFirst whether the whole group recovers from the earlier faults before the phase
   * @param onlyLeaderDies whether the leader's death is the only fault; needs {@code healsFirst}
   * @param usualSync how long one sync takes on every disk that has no fault
   * @param usualDelay how long a message takes on every link that has no fault
   * @param slowBefore whether the group has had time to adapt to these two when the faults begin
   */
  public record Lasting(
      boolean lasting,
      boolean healsFirst,
      boolean onlyLeaderDies,
      long usualSync,
      long usualDelay,
      boolean slowBefore) {
    /** The name of the condition that selects these runs. */
    public static final String NAME = "lasting";

    static final Lasting NONE = new Lasting(false, false, false, 0, 0, false);
  }
}
