package dev.ordinal.manager.launch;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ItemWrites;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.RecentFailures;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Chooses the instances for the tasks of one work item, and encodes the item. For one thread. */
public final class ItemPlanner {
  /** After so many refusals, starting a task matters more than packing it tightly. */
  private static final int SPARING_ATTEMPTS = 20;

  /** An instance with room for fewer such tasks may be full when the launch arrives. */
  private static final int AMPLE_TASKS = 4;

  /** Of the cache of needs. */
  private static final int DEFINITIONS_MAX = 4_096;

  private final String cluster;
  private final EngineSettings settings;
  private final ArnFormat arns;
  private final InstantSource clock;
  private final RandomGenerator chance;
  private final IdentityHashMap<TaskDefinition, Need> needs = new IdentityHashMap<>();
  private final ConflictRate conflicts = new ConflictRate();
  private Map<Need, Integer> expected = Map.of();

  /**
   * A planned item.
   *
   * @param end its result if there is nothing to send; {@code writes} then has only its reads
   */
  record Planned(ItemWrites writes, @Nullable ItemResult end) {}

  /**
   * @param chance draws among equally good instances
   */
  public ItemPlanner(
      String cluster,
      EngineSettings settings,
      ArnFormat arns,
      InstantSource clock,
      RandomGenerator chance) {
    this.cluster = cluster;
    this.settings = settings;
    this.arns = arns;
    this.clock = clock;
    this.chance = chance;
  }

  String cluster() {
    return cluster;
  }

  EngineSettings settings() {
    return settings;
  }

  ConflictRate conflicts() {
    return conflicts;
  }

  void expect(Map<Need, Integer> waiting) {
    expected = ImmutableMap.copyOf(waiting);
  }

  /**
   * @param attempts how often the item was refused
   * @param assumed the cluster, with the launches in flight
   */
  Planned plan(WorkItem item, int attempts, AssumedFleet assumed) {
    Catalog seen = assumed.seen();
    Premises premises = new Premises(seen);
    if (!item.premise().test(premises) || hasStarted(item, seen)) {
      return new Planned(ItemWrites.of(premises), new ItemResult.Obsolete(item, attempts));
    }
    NoPlace refused = refusal(item, assumed);
    if (refused != null) {
      return new Planned(ItemWrites.of(premises), new ItemResult.Blocked(item, attempts, refused));
    }
    Fleet fleet = withReservation(item, seen, assumed.fleet()).expecting(expected);
    Moment now = new Moment(clock.millis());
    var occasion = new TaskTemplate.Occasion(seen, arns, now);
    RecentFailures failures = RecentFailures.in(seen, cluster);
    List<Launch> launches = new ArrayList<>();
    for (NewTask task : item.tasks()) {
      Need need = need(task.template());
      List<Instance> places =
          places(
              new Planner(fleet, chance),
              task,
              failures.count(task.template().definition().taskDefinitionArn(), now),
              placesMax(item, task, attempts),
              attempts > 0);
      if (places.isEmpty()) {
        NoPlace why = new NoPlace(task, need, candidates(fleet, task));
        return new Planned(ItemWrites.of(premises), new ItemResult.Blocked(item, attempts, why));
      }
      Launch launch = launch(task, need, places, occasion);
      boolean sparesCpu = attempts < SPARING_ATTEMPTS && item.reservation() == null && packs(task);
      launches.add(
          sparesCpu ? launch.sparingCpu(places.stream().map(Instance::free).toList()) : launch);
      if (launches.size() < item.tasks().size()) {
        fleet = fleet.with(AssumedFleet.charged(places.getFirst(), launches.getLast()));
      }
    }
    return new Planned(ItemWrites.of(premises, launches, changes(item, seen)), null);
  }

  /** The first task that a pause or a ceiling refuses; null: none. */
  private @Nullable NoPlace refusal(WorkItem item, AssumedFleet assumed) {
    Map<String, Resources> byShare = new HashMap<>();
    for (NewTask task : item.tasks()) {
      Entitlement who = task.template().entitlement();
      Need need = need(task.template());
      Resources wanted = byShare.merge(who.share(), Resources.of(need), Resources::plus);
      Optional<WaitReason> why = assumed.usage().refusal(assumed.seen(), who, wanted);
      if (why.isPresent()) {
        return new NoPlace(task, need, List.of(), why.get());
      }
    }
    return null;
  }

  private static boolean packs(NewTask task) {
    Strategy packing = new Strategy.LeastFragmented();
    return task.template().rules().strategies().contains(packing)
        || task.where().equals(new Where.Chosen(Choice.by(packing)));
  }

  private boolean hasStarted(WorkItem item, Catalog seen) {
    for (NewTask task : item.tasks()) {
      if (!task.template().cluster().equals(cluster)) {
        throw new IllegalArgumentException(
            "the task %s belongs to the cluster %s, this round to %s"
                .formatted(task.id(), task.template().cluster(), cluster));
      } else if (seen.hasTask(cluster, task.id())) {
        return true;
      }
    }
    return false;
  }

  private Need need(TaskTemplate template) {
    if (needs.size() == DEFINITIONS_MAX) {
      needs.clear();
    }
    return needs.computeIfAbsent(template.definition(), Needs::of);
  }

  private Fleet withReservation(WorkItem item, Catalog seen, Fleet fleet) {
    if (item.reservation() == null) {
      return fleet;
    }
    Planner planner = new Planner(fleet, chance);
    seen.held(cluster)
        .getOrDefault(item.reservation(), Collections.emptySortedMap())
        .forEach((instance, held) ->
            planner.giveBack(instance, held.room().cpu(), held.room().memory()));
    return planner.fleet();
  }

  private @Nullable BiConsumer<Draft, List<Task>> changes(WorkItem item, Catalog seen) {
    String holder = item.reservation();
    return holder == null
        ? item.changes()
        : item.writing((draft, _) -> draft.giveBack(seen, cluster, holder)).changes();
  }

  /**
   * The changes of an item must know its places, and cannot depend on several choices of the store.
   */
  private int placesMax(WorkItem item, NewTask task, int attempts) {
    boolean isFixed =
        task.template().dependsOnTasks() || (item.changes() != null && item.tasks().size() > 1);
    boolean canRetryCheaply =
        attempts == 0
            && settings.attemptsMax() > 1
            && item.tasks().size() == 1
            && task.where() instanceof Where.Best;
    return isFixed || (canRetryCheaply && !conflicts.isHigh()) ? 1 : settings.alternatives();
  }

  /** The instances that the launch names, the best first. */
  private List<Instance> places(
      Planner planner,
      NewTask task,
      Map<String, Integer> failures,
      int placesMax,
      boolean wasRefused) {
    Need need = need(task.template());
    Rules rules = task.template().rules();
    List<Instance> places = new ArrayList<>();
    while (places.size() < placesMax) {
      Instance next = next(planner, task, need, List.copyOf(places), failures).orElse(null);
      if (next == null) {
        break;
      }
      if (places.contains(next) || !isCandidate(planner.fleet(), next, need, rules)) {
        Preconditions.checkArgument(!places.isEmpty(), "the task does not fit on %s", next.id());
        break;
      }
      places.add(next);
      if (!wasRefused && task.where() instanceof Where.Best && isAmple(next, need, rules)) {
        break;
      }
    }
    return places;
  }

  private static Optional<Instance> next(
      Planner planner,
      NewTask task,
      Need need,
      List<Instance> taken,
      Map<String, Integer> failures) {
    Rules rules = task.template().rules();
    return switch (task.where()) {
      case Where.Best() -> planner.choose(need, rules, planner.choice(rules), taken, failures);
      case Where.Chosen(Choice choice) -> planner.choose(need, rules, choice, taken, failures);
      case Where.Search search -> search.next(planner, need, rules, taken);
      case Where.On _ ->
          candidates(planner.fleet(), task).stream()
              .filter(each -> !taken.contains(each) && Planner.obstacle(each, need, rules) == null)
              .findFirst();
    };
  }

  private static List<Instance> candidates(Fleet fleet, NewTask task) {
    return task.where() instanceof Where.On(List<String> ids)
        ? ids.stream().flatMap(id -> fleet.instance(id).stream()).toList()
        : fleet.instances();
  }

  private static boolean isCandidate(Fleet fleet, Instance instance, Need need, Rules rules) {
    return fleet.instance(instance.id()).filter(instance::equals).isPresent()
        && Planner.obstacle(instance, need, rules) == null;
  }

  /**
   * Whether a few tasks of other schedulers cannot take the place. Each alternative repeats the
   * task.
   */
  private static boolean isAmple(Instance chosen, Need need, Rules rules) {
    return !rules.distinctInstance()
        && need.ports().isEmpty()
        && need.gpus() == 0
        && chosen.free().cpu() / AMPLE_TASKS >= need.cpu()
        && chosen.free().memory() / AMPLE_TASKS >= need.memory();
  }

  private Launch launch(
      NewTask task, Need need, List<Instance> places, TaskTemplate.Occasion occasion) {
    Launch launch =
        task.template()
            .launch(task.id(), places.stream().map(Instance::id).toList(), need, occasion);
    if (settings.detection() == EngineSettings.Detection.INSTANCE) {
      launch = new Launch(launch.places(), need, launch.isAlone(), true, launch.tags());
    }
    // Rivals that pack must collide on a device, or each would begin to share one.
    boolean avoidsRivals = need.gpus() > 0 && conflicts.hasLost() && !packs(task);
    return launch.withGpus(
        task.template().definition(),
        places.stream().map(each -> avoidsRivals ? shuffled(each.free()) : each.free()).toList());
  }

  /** A task gets the first of equal devices. In a random order, rivals seldom want the same one. */
  private Free shuffled(Free room) {
    List<Gpu> devices = new ArrayList<>(room.devices());
    Collections.shuffle(devices, chance);
    return new Free(room.cpu(), room.memory(), room.takenPorts(), devices);
  }
}
