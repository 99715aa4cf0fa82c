package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.AppendJudge;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.trace.Trace;
import dev.ordinal.simulation.world.Application;
import dev.ordinal.simulation.world.Gateway;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A store on every disk, clients and subscribers, and what is written down of them. */
final class StoreApplication implements Application {
  private static final int FOLLOWERS_MAX = 3;
  private static final int LEASE_HOLDERS_MAX = 2;
  private static final int ORDERS_READ_IN_THE_END = 4;

  private final Conditions conditions;
  private final Chance chance;

  /** Apart from {@link #chance}, so that the watch leaves the rest of a seed's run as it is. */
  private final Chance watchChance;

  private final Recorder recorder;
  private final Head initial;
  private final Features features;
  private final Map<Integer, StoreTwin> twins = new HashMap<>();
  private final Map<Long, Outcome> outcomes = new HashMap<>();
  private final List<StoreClient> clients = new ArrayList<>();
  private final List<Follower> followers = new ArrayList<>();
  private @Nullable RunContext context;
  private @Nullable PlacerScene placers;

  StoreApplication(Conditions conditions, Chance chance, Trace trace, long begin, long seed) {
    this.features = Features.of(seed);
    this.watchChance = Chance.of(~seed);
    this.conditions = conditions;
    this.chance = chance;
    this.recorder = new Recorder(trace, begin);
    Horizon.Limits horizon =
        chance.oneIn(2) ? new Horizon.Limits(chance.between(4L, 30L), 4_000) : Horizon.Limits.SMALL;
    this.initial = Beginnings.at(begin, Head.initial(Terms.HISTORY, horizon));
  }

  @Override
  public State newState(int number) {
    StoreTwin twin = new StoreTwin(initial, chance.split(), recorder, outcomes);
    twins.put(number, twin);
    return twin;
  }

  @Override
  public void start(Gateway gateway) {
    RunContext opened = new RunContext(conditions, gateway, twins, outcomes, recorder);
    context = opened;
    Workload workload =
        new Workload(chance.split(), () -> features == Features.POOLS && opened.hasNewestLevel());
    SharedSession sessions = new SharedSession(opened, chance.split());
    for (int number = 1; number <= conditions.load().clients(); number++) {
      if (chance.oneIn(2)) {
        sessions = new SharedSession(opened, chance.split());
      }
      clients.add(new StoreClient(number, opened, chance.split(), workload, sessions));
    }
    int last = clients.size() + chance.between(1, FOLLOWERS_MAX);
    for (int number = clients.size() + 1; number <= last; number++) {
      Range range = chance.oneIn(2) ? Workload.KEYS : Range.under(AppendJudge.LISTS);
      followers.add(new Follower(number, opened, chance.split(), range));
    }
    for (int holder = chance.between(0, LEASE_HOLDERS_MAX); holder > 0; holder--) {
      LeaseHolder.start(last + holder, opened, chance.split(), workload);
    }
    LeaderUpkeep.start(opened, chance.split(), features);
    if (features == Features.POOLS) {
      PoolWatcher.start(last + LEASE_HOLDERS_MAX + 1, opened, watchChance);
    }
    if (features == Features.PLACER) {
      placers = PlacerScene.start(opened, chance.split());
    }
  }

  @Override
  public boolean isContent() {
    return clients.stream().allMatch(StoreClient::isContent)
        && followers.stream().allMatch(Follower::isContent)
        && (placers == null || placers.isContent());
  }

  Set<RareEvent> sights() {
    return recorder.sights();
  }

  /** What was written down so far. */
  History history() {
    return recorder.history();
  }

  /** The run is over: what every replica holds is looked at once more, and everything told. */
  void finish() {
    RunContext entered = Objects.requireNonNull(context, "the run has begun");
    entered.gateway().nodes().forEach(node -> readAll(entered, node));
    followers.forEach(Follower::finish);
  }

  private void readAll(RunContext context, int node) {
    StoreTwin twin = context.twinAt(node);
    if (twin == null) {
      return;
    }
    long now = context.nanos();
    long last = twin.lastOrder();
    long floor = twin.journal().head().retention().floor();
    for (int i = 0; i < ORDERS_READ_IN_THE_END; i++) {
      Reading reading =
          new Reading(i == 0 ? last : chance.between(floor, last), List.of(Workload.KEYS));
      context.did(
          new SeenOperation.Read(new Span(0, now, now), false, reading, twin.read(reading)));
    }
  }
}
