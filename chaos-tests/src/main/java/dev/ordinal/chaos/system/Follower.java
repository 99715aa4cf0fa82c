package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.Heard;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.journal.feed.Feed;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One subscriber: follows the journal through some replica, at its own pace, and goes on at another
 * one where it stopped. What it needs may be gone by then; then it begins anew with the state.
 */
final class Follower {
  /** It does not know where it stands: it needs the state. */
  private static final long NOWHERE = -1;

  private static final int EVENTS_MAX = 4;

  /** So long that what it needs next may be gone. */
  private static final long AWAY_MAX = 200 * Conditions.TICK;

  private final int number;
  private final RunContext context;
  private final Chance chance;
  private final Range range;
  private @Nullable FeedConnection connection;

  /** There may be something to hear. */
  private boolean awake;

  /** Everything through here is known. */
  private long knownThrough;

  /** Where {@link #entries} begin. */
  private long after;

  private final List<JournalEntry> entries = new ArrayList<>();
  private final List<SeenRow> state = new ArrayList<>();

  Follower(int number, RunContext context, Chance chance, Range range) {
    this.number = number;
    this.context = context;
    this.chance = chance;
    this.range = range;
    this.after = context.recorder().lastOrder();
    this.knownThrough = after;
    rest();
  }

  /** Whether it knows everything that there is. */
  boolean isContent() {
    return knownThrough == context.recorder().lastOrder();
  }

  private void rest() {
    context.gateway().after(chance.between(1L, 3 * Conditions.TICK), this::act);
  }

  private void act() {
    if (!context.gateway().isCalm() && chance.oneIn(50)) {
      leave();
      context.gateway().after(chance.between(1L, AWAY_MAX), this::act);
      return;
    }
    FeedConnection present = connection;
    if (present == null || !present.isAlive(context) || chance.oneIn(30)) {
      leave();
      connect();
    } else {
      for (int i = 0; awake && connection != null && i < EVENTS_MAX; i++) {
        hear(present.subscription().next());
      }
    }
    rest();
  }

  private void leave() {
    if (connection != null) {
      connection.subscription().close();
      connection = null;
    }
  }

  private void connect() {
    int node = chance.pick(context.gateway().nodes());
    StoreTwin twin = context.twinAt(node);
    if (twin == null || twin.lastOrder() < knownThrough) {
      return;
    }
    Feed feed = twin.journal().feed();
    Selection selection = new Selection(List.of(Terms.range(range)));
    try {
      Subscription subscription =
          knownThrough == NOWHERE
              ? feed.withState(selection, () -> awake = true)
              : feed.resume(knownThrough, selection, () -> awake = true);
      connection = new FeedConnection(node, twin, twin.life(), subscription);
      awake = true;
      state.clear();
      if (knownThrough > after) {
        context.recorder().saw(RareEvent.RESUMED);
      }
    } catch (NotRetained gone) {
      beginAnew();
    }
  }

  private void hear(@Nullable FeedEvent event) {
    switch (event) {
      case null -> awake = false;
      case FeedEvent.State(long order, var rows, boolean last) -> {
        state.addAll(Terms.rows(rows));
        if (last) {
          begin(order);
        }
      }
      case FeedEvent.Records(var records) -> {
        records.forEach(record -> entries.add(Terms.entry(record)));
        knownThrough = records.getLast().order();
      }
      case FeedEvent.Progress(long order) -> knownThrough = order;
      case FeedEvent.SnapshotRequired _ -> {
        leave();
        beginAnew();
      }
    }
  }

  private void begin(long order) {
    long now = context.nanos();
    Reading reading = new Reading(order, List.of(range));
    context.did(new SeenOperation.Read(new Span(number, now, now), false, reading, state));
    knownThrough = order;
    after = order;
  }

  private void beginAnew() {
    context.recorder().saw(RareEvent.BEGUN_ANEW);
    finish();
    knownThrough = NOWHERE;
  }

  /** Writes down what it was told since it began last. */
  void finish() {
    if (knownThrough != NOWHERE) {
      context
          .recorder()
          .heard(
              context.gateway().now(),
              new Heard(number, List.of(range), after, entries, knownThrough));
    }
    entries.clear();
  }
}
