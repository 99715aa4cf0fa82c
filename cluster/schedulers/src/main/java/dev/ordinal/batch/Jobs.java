package dev.ordinal.batch;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.QueuePlanner;
import dev.ordinal.batch.plan.Room;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ReservationOwner;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.RankingCache;
import dev.ordinal.scheduler.chain.Rules;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Reads and changes the jobs in a store. */
public record Jobs(ClusterStore store, InstantSource clock) {
  /**
   * After this time, the room held for a job is given back, so that others have a chance to use it.
   */
  private static final Duration HELD_MAX = Duration.ofMinutes(10);

  /**
   * Adds a job to the queue of its cluster.
   *
   * @throws EcsException if the job exists, or the cluster or task definition does not
   */
  public Job submit(String name, JobRequest wish) {
    return store.change(draft -> {
      Job job = checked(draft, name, wish);
      draft.put(Job.SHELF, name, job);
      return job;
    });
  }

  private Job checked(Catalog seen, String name, JobRequest wish) {
    Job job = Job.submitted(name, wish, now());
    if (seen.on(Job.SHELF, name).isPresent()) {
      throw EcsException.client("There is a job %s already.", name);
    }
    requireActive(seen, wish.cluster());
    TaskDefinition definition =
        seen.definition(wish.taskDefinition())
            .filter(TaskDefinition::isActive)
            .orElseThrow(() ->
                EcsException.client(
                    "There is no active task definition %s.", wish.taskDefinition()));
    Rules rules = PlacementRules.of(job.group(), definition);
    TaskTemplate _ =
        TaskTemplate.of(wish.cluster(), definition, rules, name).with(job.overrides(0, definition));
    return Job.submitted(name, wish.of(definition.taskDefinitionArn()), job.submittedAt());
  }

  /**
   * What each job would get in one state of the store.
   *
   * @param order the order ID of that state
   */
  public record Forecast(long order, List<Turn> turns) {
    public Forecast {
      turns = List.copyOf(turns);
    }

    /** The turn of {@code job}; empty if it has nothing to start. */
    public Optional<Turn> of(String job) {
      return turns.stream().filter(turn -> turn.candidate().job().name().equals(job)).findFirst();
    }
  }

  /** What would happen if this job were submitted now. Writes nothing. */
  public Forecast tryOut(String name, JobRequest wish) {
    Catalog seen = store.current();
    List<Job> jobs = new ArrayList<>(open(seen, wish.cluster()));
    jobs.add(checked(seen, name, wish));
    return new Forecast(
        seen.order(), turns(seen, wish.cluster(), jobs, now(), Shares.ALL::areTogether));
  }

  /** What a scheduler would do now. */
  public Forecast forecast(String cluster) {
    Catalog seen = store.current();
    return new Forecast(
        seen.order(), turns(seen, cluster, open(seen, cluster), now(), Shares.ALL::areTogether));
  }

  /** The unfinished jobs of a cluster, by name. */
  static List<Job> open(Catalog seen, String cluster) {
    return seen.all(Job.SHELF).stream()
        .filter(job -> !job.isOver() && job.wish().cluster().equals(cluster))
        .toList();
  }

  /**
   * What each job gets.
   *
   * @param near as in {@link Room}
   */
  static List<Turn> turns(
      Catalog seen, String cluster, List<Job> jobs, Moment now, BiPredicate<String, String> near) {
    List<InstanceState> instances =
        seen.instanceStates(cluster).stream()
            .filter(state -> state.instance().isRegistered())
            .toList();
    return QueuePlanner.plan(
        seen.on(Queue.SHELF, cluster).orElse(Queue.USUAL),
        new Room(
            // The planner tries states that never come, whose rankings are not worth keeping.
            seen.fleet(cluster).caching(RankingCache.NONE),
            new Amount(registered(instances, Resource.CPU), registered(instances, Resource.MEMORY)),
            near),
        jobs.stream()
            .map(job -> Candidate.of(job, definition(seen, job), rooms(seen, cluster, job.group())))
            .toList(),
        now,
        new Random(0));
  }

  /** The room held for a group of tasks, by instance. */
  static SortedMap<String, Amount> rooms(Catalog seen, String cluster, String group) {
    SortedMap<String, Amount> rooms = new TreeMap<>();
    seen.held(cluster)
        .getOrDefault(group, new TreeMap<>())
        .forEach((instance, held) -> rooms.put(instance, held.room()));
    return rooms;
  }

  private static long registered(List<InstanceState> instances, String resource) {
    return instances.stream().mapToLong(each -> each.instance().registered(resource)).sum();
  }

  /** Revisions are never deleted. */
  static TaskDefinition definition(Catalog seen, Job job) {
    return seen.definition(job.wish().taskDefinition()).orElseThrow();
  }

  /** All jobs of a cluster, by name. Jobs are deleted a day after they end. */
  public List<Job> all(String cluster) {
    return store.current().all(Job.SHELF).stream()
        .filter(job -> job.wish().cluster().equals(cluster))
        .toList();
  }

  /** Returns a job; throws {@link EcsException} if it does not exist. */
  public Job job(String name) {
    return known(store.current(), name);
  }

  private static Job known(Catalog seen, String name) {
    return seen.on(Job.SHELF, name)
        .orElseThrow(() -> EcsException.client("There is no job %s.", name));
  }

  /** Cancels a job and stops its tasks. A finished job stays as it is. */
  public Job cancel(String name) {
    return store.change(draft -> {
      Job job = known(draft, name);
      if (job.isOver()) {
        return job;
      }
      Job cancelled = job.ended(new End(End.Result.CANCELLED, "", now()));
      put(draft, cancelled);
      return cancelled;
    });
  }

  /** Writes {@code after}, unless the job has changed since {@code seen}. */
  void replace(Job seen, Job after) {
    changeUnchanged(seen, draft -> put(draft, after));
  }

  /**
   * Stops tasks of less important jobs in one transaction, unless one of these jobs or {@code
   * important} has changed.
   *
   * @param seen all jobs of the cluster
   * @param stops numbers of tasks, by job
   */
  void makeWay(Job important, List<Job> seen, SortedMap<String, SortedSet<Integer>> stops) {
    List<Job> victims = seen.stream().filter(job -> stops.containsKey(job.name())).toList();
    boolean _ =
        store.changeIf(
            now ->
                isUnchanged(now, important)
                    && victims.stream().allMatch(job -> isUnchanged(now, job)),
            draft ->
                victims.forEach(job ->
                    put(draft, job.yielding(Objects.requireNonNull(stops.get(job.name()))))));
  }

  /**
   * Holds exactly this room for a job that cannot start yet.
   *
   * @param rooms by instance
   */
  void hold(Catalog seen, Job job, SortedMap<String, Amount> rooms) {
    ReservationOwner who =
        new ReservationOwner(job.wish().cluster(), job.group(), Job.SHELF, job.name());
    boolean _ = store.hold(seen, who, rooms, HELD_MAX);
  }

  /** Deletes those finished jobs that are unchanged, so that their names can be used again. */
  void forget(List<Job> seen) {
    store.update(draft ->
        seen.stream()
            .filter(job -> isUnchanged(draft, job))
            .forEach(job -> draft.delete(Job.SHELF, job.name())));
  }

  private void changeUnchanged(Job seen, Consumer<Draft> change) {
    boolean _ = store.changeIf(now -> isUnchanged(now, seen), change);
  }

  private static boolean isUnchanged(Catalog now, Job seen) {
    return now.on(Job.SHELF, seen.name()).equals(Optional.of(seen));
  }

  /** Writes a job and stops the tasks that it wants stopped. */
  private static void put(Draft draft, Job job) {
    draft.put(Job.SHELF, job.name(), job);
    String reason = "Stopped by the batch scheduler (job %s)".formatted(job.name());
    job.stopping().forEach(task -> draft.stop(job.wish().cluster(), task, reason));
  }

  /** Changes the queue settings of a cluster. */
  public Queue change(String cluster, UnaryOperator<Queue> change) {
    return store.change(draft -> {
      requireActive(draft, cluster);
      Queue before = draft.on(Queue.SHELF, cluster).orElse(Queue.USUAL);
      Queue after = change.apply(before);
      if (!after.equals(before)) {
        draft.put(Queue.SHELF, cluster, after);
      }
      return after;
    });
  }

  private static void requireActive(Catalog seen, String cluster) {
    var _ =
        seen.cluster(cluster).filter(Cluster::isActive).orElseThrow(EcsException::clusterNotFound);
  }

  private Moment now() {
    return new Moment(clock.millis());
  }
}
