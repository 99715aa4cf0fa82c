package dev.ordinal.chaos.system;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.world.Asker;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What leaders propose by themselves: ticks, by which sessions and leases end, and the floor that
 * the policy asks for, below which the past is collected. In some runs they also raise the feature
 * level. Not in calm, which is to end.
 */
final class LeaderUpkeep implements Asker {
  /** From which slot a leader measures, and since when. */
  private record Measured(long mark, long since) {}

  private final RunContext context;
  private final Chance chance;
  private final boolean upgrades;
  private final long restMax;
  private final long graceMillisMax;
  private final long ordersMax;
  private final Map<Integer, Measured> measured = new HashMap<>();

  private LeaderUpkeep(RunContext context, Chance chance, Features features) {
    this.upgrades = features != Features.FIRST_LEVEL;
    this.context = context;
    this.chance = chance;
    this.restMax = chance.pick(2, 20) * Conditions.TICK;
    this.graceMillisMax = chance.pick(0, 0, 1_000);
    // Without the journal, a placer cannot tell what has become of a call that is sent again.
    this.ordersMax =
        features == Features.PLACER ? chance.pick(30, 1_000, 1_000) : chance.pick(0, 2, 8, 30);
  }

  /** Takes care until calm. */
  static void start(RunContext context, Chance chance, Features features) {
    new LeaderUpkeep(context, chance, features).rest();
  }

  private void rest() {
    context
        .gateway()
        .after(
            chance.between(1L, restMax),
            () -> {
              if (!context.gateway().isCalm()) {
                context.gateway().nodes().forEach(this::look);
                rest();
              }
            });
  }

  private void look(int node) {
    StoreTwin twin = context.twinAt(node);
    if (twin != null && context.gateway().leads(node)) {
      tick(node, twin);
      retain(node, twin);
      if (upgrades && twin.journal().head().settings().level() != FeatureLevel.NEWEST) {
        propose(node, new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.NEWEST)));
      }
    }
  }

  private void tick(int node, StoreTwin twin) {
    Measured last = measure(node, twin);
    long elapsed = (context.gateway().now() - last.since()) / RunContext.MOMENTS_A_MILLI;
    long grace = chance.oneIn(5) ? chance.between(0L, graceMillisMax) : 0;
    propose(node, new Command.Tick(last.mark(), elapsed, grace));
  }

  /** A span begins when its leader has applied the mark. */
  private Measured measure(int node, StoreTwin twin) {
    long mark = twin.journal().head().clock().mark();
    Measured last = measured.get(node);
    if (last == null || last.mark() != mark) {
      last = new Measured(mark, context.gateway().now());
      measured.put(node, last);
    }
    return last;
  }

  private void retain(int node, StoreTwin twin) {
    RetentionPolicy policy = new RetentionPolicy(ordersMax, 0, 0);
    if (!twin.journal().head().retention().policy().equals(policy)) {
      propose(node, new Command.Retain(new RetentionChange.SetPolicy(policy)));
      return;
    }
    OptionalLong floor = twin.journal().wantedFloor();
    if (floor.isPresent()) {
      propose(node, new Command.Retain(new RetentionChange.MoveFloor(floor.getAsLong())));
    }
  }

  private void propose(int node, Command command) {
    context.gateway().propose(node, Payload.wrap(CommandEncoder.encode(command)), this);
  }

  @Override
  public void acknowledge(long ticket, long slot) {
    context.outcomes().remove(ticket);
    for (int node : context.gateway().nodes()) {
      StoreTwin twin = context.twinAt(node);
      if (twin != null) {
        Measured _ = measure(node, twin);
      }
    }
  }
}
