package dev.ordinal.engine.planning;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import dev.ordinal.engine.commit.ItemWrites;
import dev.ordinal.engine.queue.plan.RivalStarts;
import dev.ordinal.engine.queue.plan.Rivals;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.engine.quota.QuotaCheck;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.RecentFailures;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.GangPlanner;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Chooses the instances for the tasks of one work item, and encodes the item. For one thread. */
public final class ItemPlanner {
  /** After this many refusals, starting a task matters more than packing it tightly. */
  private static final int SPARING_ATTEMPTS = 20;

  /** An instance with capacity for fewer such tasks may be full when the launch arrives. */
  private static final int AMPLE_TASKS = 4;

  /** The cache of needs holds at most this many definitions. */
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
   * This is the result of planning one item.
   *
   * @param end its result if there is nothing to send; {@code writes} then has only its reads
   * @param used the reservations that it deletes
   */
  public record Plan(ItemWrites writes, @Nullable ItemResult end, List<Reservation> used) {
    Plan(ItemWrites reads, ItemResult end) {
      this(reads, end, List.of());
    }
  }

  /** Holds an item whose premises hold, and how often the store has refused it. */
  private record Attempt(WorkItem item, int refusals, Premises premises, Moment now) {
    Plan blocked(NoPlace why) {
      return new Plan(ItemWrites.of(premises), new ItemResult.Blocked(item, refusals, why));
    }
  }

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

  public String cluster() {
    return cluster;
  }

  public EngineSettings settings() {
    return settings;
  }

  /** Records whether a task has missed its first instance. */
  public void recordConflict(boolean isLost) {
    conflicts.record(isLost);
  }

  public void expect(Map<Need, Integer> waiting) {
    expected = ImmutableMap.copyOf(waiting);
  }

  /**
   * Plans an item in five steps: it checks the premises, checks the quota, leaves capacity to
   * rivals, chooses an instance for each task, and encodes the writes.
   *
   * @param attempts how often the item was refused
   * @param assumed the cluster, with the launches in flight
   */
  public Plan plan(WorkItem item, int attempts, AssumedFleet assumed) {
    Catalog seen = assumed.seen();
    Premises premises = new Premises(seen);
    if (!item.premise().test(premises) || hasStarted(item, seen)) {
      return new Plan(ItemWrites.of(premises), new ItemResult.Obsolete(item, attempts));
    }
    Moment now = new Moment(clock.millis());
    Attempt attempt = new Attempt(item, attempts, premises, now);
    AssumedFleet.Room room = assumed.roomFor(item, now);
    NoPlace refused = refusal(item, assumed, room.respected()).orElse(null);
    if (refused != null) {
      return attempt.blocked(refused);
    }
    Rivals rivals = assumed.rivals(now);
    WaitingWork work = rivals.exist() ? asWaitingWork(item) : null;
    RivalStarts ahead = work == null ? null : rivals.startsBeforeInAnyOrder(work, assumed);
    Plan plan = place(attempt, ahead == null ? room.fleet() : ahead.leftOf(room.fleet()), assumed);
    if (ahead == null || !(plan.end() instanceof ItemResult.Blocked(_, _, NoPlace why))) {
      return plan;
    }

    Plan alone = place(attempt, room.fleet(), assumed);
    return alone.end() != null
        ? alone
        : attempt.blocked(new NoPlace(why.task(), why.need(), List.of(), rivals.waitFor(ahead)));
  }

  /** Returns null if the item has no tasks, or its queue has placed them in their order already. */
  private static @Nullable WaitingWork asWaitingWork(WorkItem item) {
    if (item.tasks().isEmpty() || item.tasks().getFirst().where() instanceof Where.Planned) {
      return null;
    }

    NewTask first = item.tasks().getFirst();
    return new WaitingWork(
        Objects.requireNonNullElse(item.reservation(), item.name()),
        first.template().shape(first.where(), item.tasks().size()),
        item.tasks().size(),
        item.arrival());
  }

  private Plan place(Attempt attempt, Fleet room, AssumedFleet assumed) {
    WorkItem item = attempt.item;
    int attempts = attempt.refusals;
    Moment now = attempt.now;
    Catalog seen = assumed.seen();
    boolean hasReserved = !assumed.reservations().of(item.reservation()).isEmpty();
    Fleet fleet = room.expecting(expected);
    var occasion = new TaskTemplate.Occasion(seen, arns, now);
    RecentFailures failures = RecentFailures.in(seen, cluster);
    GangItem gang = GangItem.of(item, template -> need(template, seen));
    List<String> fixed =
        gang == null
            ? List.of()
            : gang.places(new GangPlanner(fleet, failures.count(gang.definition(), now), chance));
    if (gang != null && fixed.isEmpty()) {
      return attempt.blocked(gang.whyNot(fleet));
    }
    List<Launch> launches = new ArrayList<>();
    for (NewTask task : item.tasks()) {
      Need need = need(task.template(), seen);
      List<Instance> places =
          gang != null
              ? List.of(fleet.instance(fixed.get(launches.size())).orElseThrow())
              : places(
                  new Planner(fleet, chance, assumed::isContested),
                  new Wanted(task, need),
                  failures.count(task.template().definition().taskDefinitionArn(), now),
                  hasReserved ? 1 : placesMax(item, task, attempts),
                  attempts > 0);
      if (places.isEmpty()) {
        return attempt.blocked(new NoPlace(task, need, candidates(fleet, task)));
      }
      Launch launch = launch(task, need, places, occasion);
      boolean needsRooms =
          need.gpus() > 0 || (attempts < SPARING_ATTEMPTS && !hasReserved && packs(task));
      launches.add(
          needsRooms
              ? launch.sparingCpu(
                  places.stream().map(each -> counted(each, launches, assumed)).toList())
              : launch);
      if (launches.size() < item.tasks().size()) {
        fleet = fleet.with(AssumedFleet.charged(places.getFirst(), launches.getLast()));
      }
    }
    return encode(item, attempt.premises, launches, used(item, launches, assumed));
  }

  private static boolean packs(NewTask task) {
    Strategy packing = new Strategy.LeastFragmented();
    return task.template().rules().strategies().contains(packing)
        || (task.where() instanceof Where.Chosen(Choice choice, _)
            && choice.equals(Choice.by(packing)));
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

  /** It includes the sandbox of the share, which a scheduler may not have seen yet. */
  private Need need(TaskTemplate template, Catalog seen) {
    if (needs.size() == DEFINITIONS_MAX) {
      needs.clear();
    }
    Need own = needs.computeIfAbsent(template.definition(), Needs::of);
    return Sandboxes.of(seen, cluster, template.entitlement().share())
        .map(sandbox -> sandbox.applyTo(own))
        .orElse(own);
  }

  /** Returns why a pause or a ceiling refuses the item. */
  private Optional<NoPlace> refusal(WorkItem item, AssumedFleet assumed, Reservations respected) {
    QuotaCheck limits = new QuotaCheck(assumed.seen(), cluster, respected);
    Map<String, Resources> wanted = new HashMap<>();
    for (NewTask task : item.tasks()) {
      Entitlement who = task.template().entitlement();
      Need need = need(task.template(), assumed.seen());
      Resources sum = wanted.merge(who.share(), Resources.of(need), Resources::plus);
      Optional<WaitReason> why =
          limits.refusal(who, item.reservation(), sum, assumed.ofShare(who.share()));
      if (why.isPresent()) {
        return Optional.of(new NoPlace(task, need, List.of(), why.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the reservations that the item uses up. Each task uses one on its instance. The
   * reservation of a gang, or one at a ceiling, ends wherever the tasks go.
   */
  private static List<Reservation> used(
      WorkItem item, List<Launch> launches, AssumedFleet assumed) {
    Set<Reservation> own = assumed.reservations().of(item.reservation());
    if (own.isEmpty() || launches.isEmpty()) {
      return List.of();
    }
    Set<Reservation> used = new LinkedHashSet<>();
    own.stream().filter(each -> each.slots().size() != 1).forEach(used::add);
    for (Launch launch : launches) {
      List<String> gpus = launch.places().getFirst().gpuIds();
      assumed.usable(AssumedFleet.instanceOf(launch)).stream()
          .filter(each -> !used.contains(each))
          .min(Comparator.comparing(each -> !each.slots().getFirst().gpus().equals(gpus)))
          .ifPresent(used::add);
    }
    return List.copyOf(used);
  }

  private Plan encode(
      WorkItem item, Premises premises, List<Launch> launches, List<Reservation> used) {
    WorkItem whole =
        used.isEmpty()
            ? item
            : item.writing(
                (draft, _) -> used.forEach(each -> ReservationWrites.delete(draft, cluster, each)));
    return new Plan(ItemWrites.of(premises, launches, whole.changes(), used), null, used);
  }

  /**
   * Returns what the counters of an instance will show to a launch. Reservations take nothing from
   * them.
   */
  private static Free counted(Instance place, List<Launch> earlier, AssumedFleet assumed) {
    if (!assumed.isReserved(place.id())) {
      return place.free();
    }
    Instance instance = assumed.unreserved(place.id());
    for (Launch launch : earlier) {
      if (AssumedFleet.instanceOf(launch).equals(place.id())) {
        instance = AssumedFleet.charged(instance, launch);
      }
    }
    return instance.free();
  }

  /**
   * Returns how many instances the launch may name. It names one if its guards, its row changes or
   * its scheduler's plan depend on the instance. It also names one if a retry is cheaper than
   * alternatives.
   */
  private int placesMax(WorkItem item, NewTask task, int attempts) {
    boolean isFixed =
        task.template().dependsOnTasks()
            || task.where() instanceof Where.Planned
            || (item.changes() != null && item.tasks().size() > 1);
    boolean canRetryCheaply =
        attempts == 0
            && settings.attemptsMax() > 1
            && item.tasks().size() == 1
            && task.where() instanceof Where.Best;
    return isFixed || (canRetryCheaply && !conflicts.isHigh()) ? 1 : settings.alternatives();
  }

  private record Wanted(NewTask task, Need need) {}

  /** Returns the instances that the launch names, the best first. */
  private List<Instance> places(
      Planner planner,
      Wanted wanted,
      Map<String, Integer> failures,
      int placesMax,
      boolean wasRefused) {
    NewTask task = wanted.task;
    Need need = wanted.need;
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
      case Where.Chosen(Choice choice, _) -> planner.choose(need, rules, choice, taken, failures);
      case Where.Planned(String id, boolean isFixed) ->
          planner
              .fleet()
              .instance(id)
              .filter(each -> Planner.obstacle(each, need, rules) == null)
              .or(() ->
                  isFixed
                      ? Optional.empty()
                      : planner.choose(need, rules, planner.choice(rules), taken));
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
   * Returns whether the task still fits after a few tasks of other schedulers. It then needs no
   * alternative, which would repeat the whole task in the transaction.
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
    // Rivals must not each send their own task to a trial.
    if (settings.detection() == EngineSettings.Detection.INSTANCE
        || places.stream().anyMatch(each -> each.agent().intake() == Instance.Intake.ONE)) {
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
