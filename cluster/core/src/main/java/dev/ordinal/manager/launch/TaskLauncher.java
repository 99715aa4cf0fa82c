package dev.ordinal.manager.launch;

import dev.ordinal.common.Backoff;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.launch.LaunchPlan.Alternatives;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.ClientToken;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskRequest;
import dev.ordinal.manager.placement.Needs;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/**
 * Starts tasks, for requests and for all schedulers. A scheduler that runs again after every change
 * plans and commits once; a request is planned again until nothing is in its way.
 *
 * @param chance draws among equally good instances
 */
public record TaskLauncher(
    ClusterStore store, Realm realm, InstantSource clock, RandomGenerator chance) {
  private static final int ATTEMPTS_MAX = 30;
  private static final Duration PAUSE_MIN = Duration.ofMillis(2);
  private static final Duration PAUSE_MAX = Duration.ofMillis(256);

  /** With the clock of this machine. */
  public TaskLauncher(ClusterStore store, Realm realm) {
    this(store, realm, InstantSource.system(), new Random());
  }

  /** Begins a plan in the state {@code seen}; {@link ClusterStore#launch} commits it. */
  public LaunchPlan plan(Catalog seen, String cluster) {
    return new LaunchPlan(this, seen, cluster, Alternatives.ALWAYS);
  }

  /**
   * The launch of a task whose instances are chosen already.
   *
   * @param instances the best first; the store takes the first that has room
   */
  public Launch launch(TaskTemplate tasks, String id, List<String> instances) {
    Catalog seen = store.latest();
    var occasion =
        new TaskTemplate.Occasion(seen, seen.arnFormat(realm), new Moment(clock.millis()));
    return tasks.launch(id, instances, Needs.of(tasks.definition()), occasion);
  }

  /**
   * Makes one attempt to start all these tasks, and waits only for its commit. The state may be
   * outdated, so a failure proves nothing: {@link #start} gives the answer then.
   *
   * @param premises what {@code tasks} and {@code ids} were derived from
   * @return the new tasks; empty: none was started
   */
  public Optional<List<Versioned<Task>>> tryStart(
      Premises premises, TaskTemplate tasks, List<String> ids) {
    Catalog seen = premises.unrecorded();
    ArnFormat _ = premises.arnFormat(realm); // The plan's ARNs depend on these settings.
    LaunchPlan plan = new LaunchPlan(this, seen, tasks.cluster(), Alternatives.IF_CONTENDED);
    List<Launch> launches = new ArrayList<>();
    for (String id : ids) {
      Optional<Launch> launch =
          seen.hasTask(tasks.cluster(), id) ? Optional.empty() : plan.place(tasks, id);
      if (launch.isEmpty()) {
        return Optional.empty();
      }
      launches.add(launch.get());
    }
    return store.launchAll(premises, launches);
  }

  /**
   * What became of a start.
   *
   * @param tasks the IDs of those that run, in the requested order
   * @param reasons why others do not, by instance ID
   * @param details what there is to add to a reason, such as the missing attribute
   */
  public record Started(
      List<String> tasks, SortedMap<String, String> reasons, SortedMap<String, String> details) {
    public Started {
      tasks = List.copyOf(tasks);
      reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
      details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
    }

    /** Without details. */
    public Started(List<String> tasks, SortedMap<String, String> reasons) {
      this(tasks, reasons, new TreeMap<>());
    }
  }

  /**
   * Starts those tasks that do not exist yet, until no instance has room.
   *
   * @param together start all or none
   * @throws EcsException if a different request with the same token has started one of them
   */
  public Started start(TaskTemplate tasks, List<String> ids, boolean together) {
    return start(tasks, ids, together, (plan, id) -> plan.place(tasks, id));
  }

  /** The same on chosen instances, by task ID. */
  public Started startOn(TaskTemplate tasks, SequencedMap<String, String> places) {
    return start(
        tasks,
        List.copyOf(places.keySet()),
        false,
        (plan, id) -> plan.placeOn(tasks, id, Objects.requireNonNull(places.get(id))));
  }

  private Started start(
      TaskTemplate tasks,
      List<String> ids,
      boolean together,
      BiFunction<LaunchPlan, String, Optional<Launch>> placing) {
    String cluster = tasks.cluster();
    TaskRequest request = tasks.options().request();
    ClientToken token = request == null ? null : request.clientToken();
    Catalog seen = store.latest();
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      Catalog now = seen;
      ids.forEach(
          id -> now.task(cluster, id).ifPresent(task -> task.value().requireSameRequest(token)));
      List<String> missing = ids.stream().filter(id -> !now.hasTask(cluster, id)).toList();
      if (missing.isEmpty()) {
        return new Started(ids, new TreeMap<>());
      }
      Alternatives alternatives = attempt == 1 ? Alternatives.IF_CONTENDED : Alternatives.ALWAYS;
      LaunchPlan plan = new LaunchPlan(this, now, cluster, alternatives);
      List<Launch> launches =
          missing.stream().flatMap(id -> placing.apply(plan, id).stream()).toList();
      boolean isInVain = together && launches.size() < missing.size();
      // If another request with this token takes the first ID, none of these tasks may start.
      boolean claimsToken = token != null && missing.size() == ids.size();
      if (launches.isEmpty() || isInVain) {
        List<String> present = new ArrayList<>(ids);
        present.removeAll(missing);
        return new Started(present, plan.reasons(), plan.details());
      } else if (store.launch(now, launches, together || claimsToken)) {
        seen = store.latest();
      } else {
        giveWay(attempt);
        seen = store.current();
      }
    }
    throw new EcsException(
        EcsException.Kind.SERVER,
        "Other schedulers took the room for these tasks %d times; try again.",
        ATTEMPTS_MAX);
  }

  /**
   * Waits for a random time that grows with each attempt, so that competitors do not return
   * together.
   */
  private void giveWay(int attempt) {
    try {
      Thread.sleep(new Backoff(PAUSE_MIN, PAUSE_MAX, chance).delay(attempt));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EcsException(EcsException.Kind.SERVER, "This program is shutting down.");
    }
  }
}
