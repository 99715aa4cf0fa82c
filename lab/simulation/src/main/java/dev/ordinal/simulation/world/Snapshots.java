package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.ConfigurationRange;
import dev.ordinal.consensus.core.Installation;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.trace.RarePath;
import dev.ordinal.simulation.trace.SimulatedFault;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of one member: it fetches one at a time from another, keeps it beside its log once
 * it is complete, and starts again with it. A crash at any moment goes on, or begins anew.
 */
final class Snapshots {
  private static final int CRASHES_BETWEEN_STEPS = 250_000;

  private final WorldContext context;
  private final Chance chance;
  private final Machine machine;

  /** What the state was, and who voted then. */
  private record Snapshot(StateTwin.Checkpoint state, ConfigurationRange range) {
    LogPoint point() {
      return state.point();
    }
  }

  private @Nullable Snapshot staged;
  private boolean fetching;

  Snapshots(WorldContext context, Chance chance, Machine machine) {
    this.context = context;
    this.chance = chance;
    this.machine = machine;
  }

  /** The process is gone; what is staged stays. */
  void crash() {
    fetching = false;
  }

  /** Asks {@code from} for a snapshot through {@code slot} or later. */
  void fetch(int from, long slot) {
    if (machine.isUp() && !fetching && staged == null) {
      fetching = true;
      later(() -> take(from, slot));
    }
  }

  private void take(int from, long slot) {
    Machine source = machine.machines().of(from);
    boolean reached = source.isUp() && machine.machines().network().connects(from, machine.node());
    if (!reached || context.strikes(chance, context.conditions().wire().loss())) {
      fetching = false;
      return;
    }
    Snapshot snapshot = new Snapshot(source.twin().checkpoint(), source.disk().range());
    later(() -> context(snapshot, slot));
    if (context.strikes(chance, context.conditions().wire().duplication())) {
      later(() -> context(snapshot, slot));
    }
  }

  private void context(Snapshot snapshot, long wanted) {
    fetching = false;
    if (snapshot.point().slot() >= Math.max(wanted, snapshot.range().since()) && staged == null) {
      setStaged(snapshot);
      machine.crash(SimulatedFault.RESTART_FOR_A_SNAPSHOT);
      if (context.isCalm() || chance.oneIn(2)) {
        machine.start();
      }
    }
  }

  /** Unless the process ends, or sleeps, before. */
  private void later(Runnable step) {
    int boot = machine.boot();
    context.after(
        context.delay(chance, context.conditions().wire().lateMax() / 8),
        () -> {
          if (boot == machine.boot() && machine.isUp()) {
            step.run();
          }
        });
  }

  /** The first step of a start. Returns false if the process ends during it. */
  boolean install() {
    Snapshot snapshot = staged;
    while (snapshot != null) {
      RecoveredState recovered = machine.disk().open();
      Installation next =
          Installation.of(
              recovered, machine.twin().durableSlot(), snapshot.point(), snapshot.range());
      context.rarePaths().installing(next);
      switch (next) {
        case Installation.Needless() -> setStaged(null);
        case Installation.LogFirst(var changes) ->
            machine.disk().write(recovered.writeGroup() + 1, changes);
        case Installation.StateNext() -> machine.twin().install(snapshot.state());
      }
      if (machine.strikeBeforeStep() || context.strikes(chance, CRASHES_BETWEEN_STEPS)) {
        context.fault(machine.number(), SimulatedFault.CRASH_WHILE_A_SNAPSHOT_IS_INSTALLED);
        return false;
      }
      if (machine.twin().applied().equals(snapshot.point())) {
        setStaged(null);
      }
      snapshot = staged;
    }
    return true;
  }

  /**
   * The state is gone, and the log does not begin early enough to tell it again: nothing runs here
   * before another's has come.
   */
  void restore() {
    if (fetching) {
      return;
    }
    fetching = true;
    long pause = Conditions.TICK + context.delay(chance, context.conditions().wire().lateMax() / 8);
    context.after(
        pause,
        () -> {
          fetching = false;
          Machine source = machine.machines().of(chance.between(1, context.conditions().nodes()));
          boolean reached =
              source.isUp() && machine.machines().network().connects(source.node(), machine.node());
          if (reached
              && staged == null
              && source.twin().applied().slot() >= machine.disk().base().slot()) {
            Snapshot snapshot = new Snapshot(source.twin().checkpoint(), source.disk().range());
            if (snapshot.point().slot() >= snapshot.range().since()) {
              context.rarePaths().note(RarePath.SNAPSHOT_FOR_A_LOST_STATE, true);
              setStaged(snapshot);
            }
          }
          machine.start();
        });
  }

  private void setStaged(@Nullable Snapshot snapshot) {
    staged = snapshot;
    long slot = snapshot == null ? 0 : snapshot.point().slot();
    context.oracle().logBehindState().onStaged(machine.number(), slot);
  }
}
