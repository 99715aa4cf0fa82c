package dev.ordinal.chaos.system;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.world.Asker;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a {@link PlacerTerm} while its node leads. */
final class PlacerHost {
  /** One time of leadership of one process. */
  private record Reign(StoreTwin twin, int life, Ballot ballot) {
    /** Null unless the process at {@code node} is awake, and believes that it leads. */
    static @Nullable Reign at(RunContext context, int node) {
      StoreTwin twin = context.twinAt(node);
      Ballot ballot = context.gateway().leadingBallot(node);
      return twin == null || ballot == null ? null : new Reign(twin, twin.life(), ballot);
    }
  }

  private final RunContext context;
  private final int node;
  private final PlacerTurns turns;
  private final Chance chance;
  private @Nullable Reign reign;

  /** The last one. No other begins in the same process while it may still commit. */
  private @Nullable PlacerTerm term;

  private boolean isServing;

  private PlacerHost(RunContext context, int node, PlacerTurns turns, Chance chance) {
    this.context = context;
    this.node = node;
    this.turns = turns;
    this.chance = chance;
  }

  static PlacerHost start(RunContext context, int node, PlacerTurns turns, Chance chance) {
    PlacerHost host = new PlacerHost(context, node, turns, chance);
    host.act();
    return host;
  }

  /** Runs {@code then} once the node has shown that it still leads, or else ends the stream. */
  static void confirm(RunContext context, int node, PlacerStream stream, Runnable then) {
    Reign asked = Reign.at(context, node);
    if (asked == null) {
      stream.end();
      return;
    }
    Runnable confirmed =
        () -> (asked.equals(Reign.at(context, node)) ? then : (Runnable) stream::end).run();
    context
        .gateway()
        .read(
            node,
            new Asker() {
              @Override
              public void show(long ticket, int number, long slot) {
                context.gateway().after(1, confirmed);
              }

              @Override
              public void answer(long ticket, RequestAnswer verdict) {
                stream.end();
              }
            });
  }

  void open(PlacerStream stream) {
    confirm(context, node, stream, () -> join(stream));
  }

  private void join(PlacerStream stream) {
    endIfOver();
    Reign present = Objects.requireNonNull(Reign.at(context, node));
    if (!isServing && !mayStillCommit()) {
      reign = present;
      term = new PlacerTerm(context, node, present.twin, turns, chance);
      isServing = true;
    }
    if (isServing) {
      Objects.requireNonNull(term).add(stream);
    } else {
      stream.end();
    }
  }

  private boolean mayStillCommit() {
    return reign != null
        && term != null
        && reign.twin.life() == reign.life
        && term.hasCommitsUnderWay();
  }

  private void act() {
    boolean isFrozen = context.twinAt(node) == null && context.gateway().leads(node);
    if (!isFrozen) {
      endIfOver();
      if (isServing) {
        Objects.requireNonNull(term).turn();
      }
    }
    context.gateway().after(chance.between(1L, Conditions.TICK / (isServing ? 2 : 1)), this::act);
  }

  private void endIfOver() {
    if (isServing
        && term != null
        && (term.hasFailed() || !Objects.equals(reign, Reign.at(context, node)))) {
      isServing = false;
      term.end();
    }
  }

  /** Whether it has a reservation to end, or a commit under way. */
  boolean isBusy() {
    return isServing && Objects.requireNonNull(term).isBusy();
  }
}
