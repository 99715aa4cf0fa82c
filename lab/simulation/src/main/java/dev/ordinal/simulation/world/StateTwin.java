package dev.ordinal.simulation.world;

import dev.ordinal.consensus.driver.Applier;
import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.invariant.Oracle;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Fingerprint;
import java.util.ArrayList;
import java.util.List;

/**
 * A state machine whose state is a digest of what it applied, and what an {@link Application} makes
 * of it. It flushes at random moments, so a crash can leave it behind the log, but never ahead of
 * it.
 */
final class StateTwin implements Applier {
  /** What was applied through {@code point}. */
  private record State(LogPoint point, long digest, long commands) {
    static final State EMPTY = new State(LogPoint.START, 0, 0);
  }

  /** A state that others can take over. */
  record Checkpoint(State state, Application.Snapshot application) {
    LogPoint point() {
      return state.point();
    }
  }

  private final int member;
  private final Chance chance;
  private final int flush;
  private final Oracle oracle;
  private final Application.State application;
  private State state = State.EMPTY;
  private State durable = state;

  /** After each slot since {@link #durable}. */
  private final List<State> unflushed = new ArrayList<>();

  /** {@code flush} is the chance, per million, that a slot is durable as soon as it is applied. */
  StateTwin(int member, Chance chance, int flush, Oracle oracle, Application.State application) {
    this.member = member;
    this.chance = chance;
    this.flush = flush;
    this.oracle = oracle;
    this.application = application;
  }

  void crash() {
    long kept = application.crash(durableSlot()) - durableSlot();
    if (kept < 0) {
      throw new Violation(
          "a crash keeps what was flushed", "member %d lost %d slots".formatted(member, -kept));
    }
    state = kept == 0 ? durable : unflushed.get(Math.toIntExact(kept - 1));
    becomeDurable();
  }

  @Override
  public LogPoint applied() {
    return state.point();
  }

  @Override
  public long reached() {
    return state.commands();
  }

  @Override
  public void decided(LoggedEntry logged, List<Long> tickets) {
    application.decided(tickets);
  }

  /** See {@link Application.State#begin}. */
  long begin(LoggedEntry logged) {
    return application.begin(logged);
  }

  @Override
  public void apply(LoggedEntry logged, List<Long> tickets) {
    EntryHash hash = logged.hash();
    long applied = application.apply(logged, tickets);
    long digest = Fingerprint.mix(state.digest(), logged.slot(), hash.hashCode(), applied);
    state =
        new State(
            new LogPoint(logged.slot(), hash), digest, state.commands() + commands(logged.entry()));
    unflushed.add(state);
    oracle.applyOrder().onApplied(member, logged.slot(), digest);
    oracle.stateBehindLog().onApplied(member, logged);
    if (chance.happens(flush)) {
      flush();
    }
  }

  /** The slot through which it survives a crash. */
  long durableSlot() {
    return durable.point().slot();
  }

  /** A snapshot, which makes durable what it holds. */
  Checkpoint checkpoint() {
    flush();
    return new Checkpoint(durable, application.checkpoint());
  }

  /** The files are damaged, or gone; only while no process runs. */
  void lose() {
    state = State.EMPTY;
    application.lose();
    flush();
  }

  /** Gives way to {@code snapshot}, for good. */
  void install(Checkpoint snapshot) {
    oracle.applyOrder().onInstalled(member, snapshot.point().slot(), snapshot.state().digest());
    state = snapshot.state();
    application.install(snapshot.application());
    flush();
  }

  private void flush() {
    application.flush();
    becomeDurable();
  }

  private void becomeDurable() {
    durable = state;
    unflushed.clear();
    oracle.logBehindState().onStateDurable(member, durableSlot());
  }

  private static int commands(Entry entry) {
    return entry.kind() == Entry.Kind.BATCH ? Batch.decode(entry.payload()).size() : 0;
  }
}
