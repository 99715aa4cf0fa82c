package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.ClientRole;
import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.load.WatchedPools;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.server.pools.PoolTable;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One watch of pools, with the table that its replica keeps for it. The table and the watch each go
 * at their own pace. Pages are tiny, so that pools change while a first state is sent.
 */
final class PoolWatcher {
  private static final Selection POOLS = new Selection(List.of(Terms.range(PoolJudge.KEYS)));
  private static final long PAGE_BYTES_MAX = 1_000;
  private static final int EVENTS_MAX = 4;

  private final int number;
  private final RunContext context;
  private final Chance chance;
  private @Nullable FeedConnection connection;
  private PoolTable table = new PoolTable(PAGE_BYTES_MAX);
  private PoolTable.Position position = PoolTable.Position.START;
  private WatchedPools pools = new WatchedPools();

  private PoolWatcher(int number, RunContext context, Chance chance) {
    this.number = number;
    this.context = context;
    this.chance = chance;
  }

  static void start(int number, RunContext context, Chance chance) {
    context.recorder().assign(number, ClientRole.POOL_WATCH);
    new PoolWatcher(number, context, chance).rest();
  }

  private void rest() {
    context.gateway().after(chance.between(1L, 3 * Conditions.TICK), this::act);
  }

  private void act() {
    FeedConnection present = connection;
    if (present == null
        || !present.isAlive(context)
        || chance.oneIn(50)
        || !read(present.subscription())) {
      connect();
    } else if (chance.oneIn(20)) {
      beginStream();
    } else if (!present.subscription().isLoading() && chance.oneIn(2)) {
      receive();
    }
    rest();
  }

  private void connect() {
    if (connection != null) {
      connection.subscription().close();
      connection = null;
    }
    int node = chance.pick(context.gateway().nodes());
    StoreTwin twin = context.twinAt(node);
    if (twin != null) {
      Subscription subscription = twin.journal().feed().withState(POOLS, () -> {});
      connection = new FeedConnection(node, twin, twin.life(), subscription);
      table = new PoolTable(chance.between(1L, PAGE_BYTES_MAX));
      beginStream();
    }
  }

  private void beginStream() {
    position = PoolTable.Position.START;
    pools = new WatchedPools();
  }

  /** Returns false if the subscription has ended. */
  private boolean read(Subscription subscription) {
    for (int i = 0; i < EVENTS_MAX; i++) {
      FeedEvent event = subscription.next();
      if (event != null && !table.take(event)) {
        return false;
      }
    }
    return true;
  }

  private void receive() {
    if (position.isLoaded() && position.order() == table.order()) {
      return;
    }
    PoolTable.Step step = table.stepFrom(position);
    position = step.position();
    OptionalLong order = pools.apply(step);
    if (order.isPresent()) {
      long now = context.nanos();
      Reading reading = new Reading(order.getAsLong(), List.of(PoolJudge.KEYS));
      context.did(new SeenOperation.Read(new Span(number, now, now), false, reading, pools.rows()));
    }
  }
}
