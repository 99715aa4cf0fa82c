package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.LeaseCall;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.world.Gateway;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What all clients of a run share: the connection to the replicas, and the history. */
record RunContext(
    Conditions conditions,
    Gateway gateway,
    Map<Integer, StoreTwin> twins,
    Map<Long, Outcome> outcomes,
    Recorder recorder) {
  /** How many moments of a run a millisecond of the journal's clock has. */
  static final long MOMENTS_A_MILLI = 20;

  static final long NANOS_A_MILLI = 1_000_000;
  private static final long CALM_DELAY_MAX = 50;
  private static final long CALM_PATIENCE_MIN = 50 * Conditions.TICK;

  /** The time in nanoseconds, as histories have it. */
  long nanos() {
    return gateway.now() * (NANOS_A_MILLI / MOMENTS_A_MILLI);
  }

  /** The time on the journal's clock. */
  long millis() {
    return gateway.now() / MOMENTS_A_MILLI;
  }

  void did(SeenOperation operation) {
    recorder.did(gateway.now(), operation);
  }

  void said(LeaseCall call) {
    recorder.said(gateway.now(), call);
  }

  /** The store of the process that answers at {@code node}; null: none does. */
  @Nullable StoreTwin twinAt(int node) {
    return twins.get(gateway.diskAt(node));
  }

  /** Whether the newest feature level has been decided. */
  boolean hasNewestLevel() {
    return twins.values().stream()
        .anyMatch(twin -> twin.journal().head().settings().level() == FeatureLevel.NEWEST);
  }

  /** What a leader can say of {@code command} before it enters the log; null: nothing. */
  @Nullable Outcome precheck(int node, Command command) {
    StoreTwin twin = twinAt(node);
    return twin != null
            && gateway.leads(node)
            && command instanceof Command.Submit(var transaction, _, _)
        ? twin.journal().precheck(transaction)
        : null;
  }

  /** How long a request takes to its node. */
  long travel(Chance chance) {
    if (gateway.isCalm()) {
      return chance.between(0L, CALM_DELAY_MAX);
    }
    boolean late = chance.oneIn(10);
    return chance.between(0L, late ? conditions.wire().lateMax() : conditions.wire().delayMax());
  }

  /** How long a client waits for an answer. */
  long patience() {
    long patience = conditions.load().patience();
    return gateway.isCalm() ? Math.max(patience, CALM_PATIENCE_MIN) : patience;
  }

  /** How long a client does nothing. */
  long rest(Chance chance) {
    long most = conditions.load().thinkMax();
    return chance.between(1L, gateway.isCalm() ? Math.min(most, 2 * Conditions.TICK) : most);
  }
}
