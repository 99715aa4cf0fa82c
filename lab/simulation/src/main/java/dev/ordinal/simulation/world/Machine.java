package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.driver.DriverSettings;
import dev.ordinal.consensus.driver.Recovery;
import dev.ordinal.consensus.driver.StateMismatch;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.log.LogFailure;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.RarePath;
import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node with one disk, its clock, and the process that runs on it, if one does. A node that gets
 * another disk is another machine under the same number.
 */
final class Machine {
  /** Small, so that catching up takes many pages. Runs that check times use that of production. */
  private static final long CATCH_UP_BYTES_MAX = 256;

  private final int node;
  private final WorldContext context;
  private final Chance chance;
  private final Machines machines;
  private final VirtualDisk disk;
  private final WriteQueue writes;
  private final StateTwin twin;
  private final Snapshots snapshots;
  private final long tickLength;
  private final MachineClock clock;
  private @Nullable ReplicaProcess process;
  private int boot;
  private boolean gone;
  private boolean stateHung;

  Machine(int node, WorldContext context, Chance chance, Machines machines, VirtualDisk disk) {
    this.node = node;
    this.context = context;
    this.chance = chance;
    this.machines = machines;
    this.disk = disk;
    Conditions conditions = context.conditions();
    this.writes = new WriteQueue(context, chance.split(), disk);
    this.twin =
        new StateTwin(
            disk.number(),
            chance.split(),
            conditions.shell().flush(),
            context.oracle(),
            context.application().newState(disk.number()));
    this.snapshots = new Snapshots(context, chance.split(), this);
    int drift = conditions.shell().driftPercent();
    int percent = 100 + chance.pick(-drift, drift);
    this.tickLength = Conditions.TICK * percent / 100;
    this.clock = new MachineClock(context, percent);
    context.after(chance.between(0L, tickLength), this::tick);
  }

  /** The number under which others know it. */
  int node() {
    return node;
  }

  /** The number of its disk, under which the oracle knows it. */
  int number() {
    return disk.number();
  }

  Incarnation incarnation() {
    return new Incarnation(0, number());
  }

  int boot() {
    return boot;
  }

  VirtualDisk disk() {
    return disk;
  }

  WriteQueue writes() {
    return writes;
  }

  StateTwin twin() {
    return twin;
  }

  Snapshots snapshots() {
    return snapshots;
  }

  MachineClock clock() {
    return clock;
  }

  /** Those of all nodes now. */
  Machines machines() {
    return machines;
  }

  /** Whether its disk is lost. */
  boolean isGone() {
    return gone;
  }

  boolean isStateHung() {
    return stateHung;
  }

  /** From now on its state machine applies nothing. */
  void hangState() {
    stateHung = true;
  }

  boolean isUp() {
    return process != null;
  }

  /** Whether a process runs that is not paused. */
  boolean isAwake() {
    return process != null && process.isAwake();
  }

  /** Whether its process believes that it leads. */
  boolean leads() {
    return process != null && process.view().role() == ReplicaView.Role.LEADER;
  }

  /** What the core believes; null while no process runs. */
  @Nullable ReplicaView view() {
    return process == null ? null : process.view();
  }

  /** Its state, as an indented line of a violation's message. */
  String describe() {
    return "%n    node %d, disk %d: %s".formatted(node, number(), view());
  }

  /** Starts a process, unless one runs or none can. */
  void start() {
    if (process != null || gone || clock.isSuspended()) {
      return;
    }
    try {
      startOnDisk();
    } catch (LogFailure damage) {
      machines.renew(node);
    }
  }

  private void startOnDisk() {
    if (strikeBeforeStep() || !snapshots.install()) {
      return;
    }
    if (twin.durableSlot() < disk.base().slot()) {
      snapshots.restore();
      return;
    }
    boot++;
    Replay replay = new Replay(twin, this::strikeBeforeStep);
    RecoveredState recovered = recover(replay);
    if (replay.hasEnded()) {
      twin.crash();
      return;
    }
    context.oracle().onStart(number(), recovered);
    machines.witnesses().onStart(this);
    context.trace().surroundings(context.now(), number(), "start");
    ReplicaProcess started = new ReplicaProcess(context, chance.split(), this, recovered);
    process = started;
    writes.open(started);
    machines.network().makeConnections(node);
  }

  private RecoveredState recover(Replay replay) {
    try {
      RecoveredState found = disk.open();
      RecoveredState recovered = new Recovery(disk, replay).run(found);
      context.rarePaths().started(node, found, recovered);
      return recovered;
    } catch (StateMismatch e) {
      throw new Violation("a restart finds log and state that belong together", e);
    }
  }

  /** Ends the process, if one runs; whatever it had not finished is lost. */
  void crash(SimulatedFault why) {
    if (process != null) {
      crash(why, writes.drawSurvivors());
    }
  }

  /** Before each step of its disk: whether the process ends instead, as is planned. */
  boolean endsBeforeStep() {
    boolean ends = strikeBeforeStep();
    if (ends) {
      crash(SimulatedFault.CRASH_AT_A_DISK_STEP, context.conditions().crashPoint().crashKeeps());
    }
    return ends;
  }

  /** The same while no process runs yet, so that it does not start. */
  boolean strikeBeforeStep() {
    return !context.isCalm() && context.crashSteps().strikeBeforeNext(number());
  }

  private void crash(SimulatedFault why, int writesKept) {
    ReplicaProcess ending = process;
    if (ending != null) {
      context.fault(number(), why);
      ending.end();
      process = null;
      writes.crash(writesKept);
      twin.crash();
      snapshots.crash();
      machines.network().breakConnections(node);
    }
  }

  /** Ends the process, and damages the state beside the log. */
  void loseState() {
    crash(SimulatedFault.DAMAGED_STATE);
    twin.lose();
  }

  /** Its disk is lost for ever, or not used again. */
  void wipe(SimulatedFault why) {
    crash(why);
    gone = true;
  }

  void pause() {
    if (process != null) {
      context.fault(number(), SimulatedFault.PAUSE);
      process.pause();
    }
  }

  void resume() {
    if (process != null && !clock.isSuspended()) {
      process.resume();
    }
  }

  /** As {@link #pause}, and a clock stands still meanwhile. */
  void suspend() {
    context.fault(number(), SimulatedFault.SUSPENSION);
    clock.suspend();
    if (process != null) {
      process.pause();
    }
  }

  void wakeUp() {
    clock.wakeUp();
    resume();
  }

  /** Planned faults do not happen; a stopped process starts again. */
  void calmDown() {
    writes.calmDown();
    clock.wakeUp();
    start();
    resume();
  }

  /** Whether the process ends before its next effect. */
  boolean crashesNow() {
    return context.strikes(chance, context.conditions().shell().crashAtEffect());
  }

  void post(Event event) {
    if (process != null) {
      process.post(event);
    }
  }

  void read(Reading reading) {
    if (process != null) {
      process.read(reading);
    }
  }

  private void tick() {
    if (process != null && process.isAwake()) {
      process.post(new Event.Tick());
      process.post(new Event.DeadlinesCame(context.now()));
      process.post(new Event.Compactable(twin.durableSlot()));
    }
    if (!gone) {
      context.after(tickLength, this::tick);
    }
  }

  /** A reader with its own pace. */
  void sendDecided(Action.SendDecided request) {
    int asked = boot;
    context.after(
        context.delay(chance, context.conditions().storage().reportMax()),
        () -> {
          if (asked == boot && process != null) {
            read(request);
          }
        });
  }

  private void read(Action.SendDecided request) {
    List<LoggedEntry> entries;
    long bytesMax =
        context.conditions().lasting().lasting()
            ? DriverSettings.DEFAULT.catchUpBytesMax()
            : context.application().catchUpBytesMax(CATCH_UP_BYTES_MAX);
    try {
      entries = disk.read(request.from(), request.through(), bytesMax);
    } catch (LogFailure damage) {
      context.rarePaths().note(RarePath.DAMAGE_FOUND_FOR_ANOTHER, true);
      machines.renew(node);
      return;
    }
    if (!entries.isEmpty()) {
      Message catchUp = new Message.CatchUp(entries, request.through());
      context.oracle().onLeave(number(), catchUp);
      machines.network().send(node, request.to(), catchUp);
    }
  }
}
