package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A cluster in memory, without quotas. Its one {@link Backlog} follows all changes. */
final class PlainCluster implements ClusterView, PublishedHeads {
  private static final Rules PACKING =
      new Rules("", List.of(), false, List.of(new Strategy.Binpack(Strategy.Amount.MEMORY)));

  final Backlog backlog = new Backlog();
  final Map<String, WaitingWork> waiting = new TreeMap<>();
  final List<Running> running = new ArrayList<>();
  final Map<String, Integer> weights = new HashMap<>();
  final Map<String, QueueHead> rivals = new TreeMap<>();

  /** Holds the reserved slots that each owner can use. */
  final Map<String, List<String>> holders = new TreeMap<>();

  boolean hasBackfill = true;
  int searches;

  private final List<Instance> empty = new ArrayList<>();
  private Fleet fleet = Fleet.of(List.of());
  private int arrivals;

  record Running(String instance, WaitingWork work) {}

  /** Memory differs by less than any task needs, so packing has no ties. */
  void addInstance(int cpu) {
    Free free = new Free(cpu, cpu * 1000L + empty.size(), new TreeSet<>());
    empty.add(
        new Instance(
            "i" + empty.size(),
            true,
            new Instance.Agent(true, "1", "", 0),
            free,
            new TreeMap<>(),
            new TreeMap<>()));
    fleet = fleet.with(empty.getLast());
    backlog.reconsider(() -> empty);
  }

  static Entitlement own(int priority, String share) {
    return new Entitlement(100, priority, share, "own");
  }

  /** Returns work that is younger than all before it. */
  WaitingWork work(String owner, Entitlement who, int cpu, int tasks, boolean isGang) {
    Need need = new Need(cpu, 1000, List.of(), List.of());
    return new WaitingWork(
        owner,
        new Shape(who, need, PACKING, isGang ? tasks : 1, Overruns.NEVER),
        tasks,
        Arrival.at(new Moment(arrivals++)));
  }

  void put(WaitingWork work) {
    waiting.remove(work.owner());
    backlog.remove(work.owner());
    if (work.tasks() > 0) {
      waiting.put(work.owner(), work);
      backlog.put(entry(work));
    }
  }

  static Backlog.Entry entry(WaitingWork work) {
    return new Backlog.Entry(work, PACKING.inGroup(work.owner()), "definition", 0);
  }

  QueuePlanner planner(Backlog of) {
    return new QueuePlanner(new QueueSpec("own", "", hasBackfill, false), of, this, new Random(1));
  }

  void start(Turn turn) {
    WaitingWork work = turn.work();
    for (String id : turn.places()) {
      fleet = fleet.with(fleet.instance(id).orElseThrow().with(work.shape().need(), work.owner()));
      running.add(new Running(id, work));
    }
    if (!turn.places().isEmpty()) {
      holders.remove(work.owner());
      put(work.withTasks(work.tasks() - turn.places().size()));
    }
  }

  /** Ends a task, and returns its work. */
  WaitingWork end(int index) {
    Running ended = running.remove(index);
    fleet =
        fleet.with(
            fleet
                .instance(ended.instance)
                .orElseThrow()
                .without(ended.work.shape().need(), ended.work.owner()));
    return ended.work;
  }

  @Override
  public Moment now() {
    return new Moment(0);
  }

  @Override
  public Fleet instances() {
    return fleet;
  }

  @Override
  public Optional<Instance> unreserved(String instance) {
    return fleet.instance(instance);
  }

  @Override
  public Backfill backfill() {
    Reservations all = Reservations.NONE;
    for (String owner : holders.keySet()) {
      all =
          all.with(
              Reservation.replacing(
                  owner, owner, own(0, "x"), new Slot("", 0, 0, List.of(), List.of(), 0), now()));
    }
    return new Backfill(all, _ -> Optional.empty());
  }

  @Override
  public List<String> readyFor(WaitingWork work) {
    return holders.getOrDefault(work.owner(), List.of());
  }

  @Override
  public double load(String share, Resources planned) {
    double used =
        running.stream()
            .filter(each -> each.work.share().equals(share))
            .mapToDouble(each -> (double) each.work.shape().need().cpu())
            .sum();
    return (used + planned.cpu()) / weights.getOrDefault(share, 1);
  }

  @Override
  public Optional<WaitReason> refusal(WaitingWork work, Resources planned) {
    return Optional.empty();
  }

  @Override
  public boolean isGuaranteed(Shape shape, Resources planned) {
    return false;
  }

  @Override
  public boolean preempts() {
    return false;
  }

  @Override
  public boolean isOverdue(WaitingWork work) {
    return true;
  }

  @Override
  public Optional<WaitReason> neverFits(Shape shape) {
    return empty.stream().anyMatch(shape::fits)
        ? Optional.empty()
        : Optional.of(new WaitReason.Invalid("too large"));
  }

  @Override
  public List<Instance> emptied() {
    return empty;
  }

  @Override
  public List<Instance> vacated() {
    return empty;
  }

  @Override
  public Map<String, Integer> failures(String definition) {
    searches++;
    return Map.of();
  }

  @Override
  public PublishedHeads heads() {
    return this;
  }

  @Override
  public List<String> schedulers() {
    return List.copyOf(rivals.keySet());
  }

  @Override
  public QueueHead of(String scheduler) {
    return rivals.getOrDefault(scheduler, QueueHead.EMPTY);
  }

  @Override
  public Set<String> fitting(Shape shape) {
    return fleet.instances().stream()
        .filter(shape::fits)
        .map(Instance::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void waitedFor(WaitingWork rival) {}

  @Override
  public void foundBlocked(String scheduler) {}
}
