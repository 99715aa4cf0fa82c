package dev.ordinal.engine;

import com.google.common.collect.Lists;
import dev.ordinal.common.Host;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.provisioning.QueueAdmission;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.ClientToken;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskRequest;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.waiting.WaitReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns {@code RunTask} and {@code StartTask} into work items. A repeated request starts nothing
 * twice.
 */
public final class TaskRequests {
  /** A turn makes no progress if a task expires in it, or if the archive was edited by hand. */
  private static final int SPARE_TURNS = 10;

  /** A request waits this long for its victims. Clients give up after a minute. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(45);

  /** A victim must stop within this time. A request with less time left preempts nothing. */
  private static final Duration STOP_MAX = Duration.ofSeconds(30);

  /** A request waits this long for rivals. One that has stalled is passed before. */
  private static final Duration RIVALS_WAIT_MAX = Duration.ofSeconds(12);

  private static final Duration POLL = Duration.ofMillis(50);

  private final Engine engine;
  private final QueueAdmission queue;

  public TaskRequests(Engine engine) {
    this.engine = engine;
    this.queue = new QueueAdmission(engine.store(), engine.realm());
  }

  /**
   * This is the result of a request.
   *
   * @param tasks the IDs of those that run or wait now, in the requested order
   * @param unplaced why others do not
   */
  public record Started(List<String> tasks, List<NoPlace> unplaced) {
    public Started {
      tasks = List.copyOf(tasks);
      unplaced = List.copyOf(unplaced);
    }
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
    ArnFormat _ = premises.arnFormat(engine.realm()); // The round's ARNs depend on these settings.
    Round round = engine.round(tasks.cluster(), EngineSettings.ONE_ATTEMPT, RoundListener.NONE);
    String cluster = tasks.cluster();
    var _ =
        round.offer(
            WorkItem.of(ids.getFirst(), anywhere(tasks, ids))
                .onlyIf(premises::holdIn)
                .onlyIf(now ->
                    ids.stream().noneMatch(id -> UnplacedRows.hasStopped(now, cluster, id))));
    return round.awaitResults().getFirst() instanceof ItemResult.Committed done
        ? Optional.of(
            done.tasks().stream().map(task -> new Versioned<>(task, done.order())).toList())
        : Optional.empty();
  }

  /**
   * Starts those tasks that do not exist yet, until no instance has capacity. If it preempts, it
   * waits for the victims.
   *
   * @param together start all or none
   * @throws EcsException if a different request with the same token has started one of them
   */
  public Started start(TaskTemplate tasks, List<String> ids, boolean together) {
    return run(tasks, anywhere(tasks, ids), together);
  }

  /**
   * Starts the tasks that have capacity, and lets the others wait, as far as the queue has capacity
   * for them. The queue preempts for them, so this call waits for no victim.
   */
  public Started startOrWait(
      TaskTemplate tasks, UnplacedTask.Placement placement, List<String> ids, boolean together) {
    List<NewTask> wanted = anywhere(tasks, ids);
    Started started = place(tasks, wanted, together);
    if (started.unplaced().isEmpty()) {
      return started;
    }
    queue.admit(tasks, placement, ids, together);
    List<String> present = List.copyOf(present(wanted));
    return new Started(present, present.size() == ids.size() ? List.of() : started.unplaced());
  }

  /** Starts tasks like {@link #start}, but on chosen instances. The map's keys are task IDs. */
  public Started startOn(
      TaskTemplate tasks, SequencedMap<String, String> places, boolean together) {
    List<NewTask> wanted = new ArrayList<>();
    places.forEach(
        (id, instance) -> wanted.add(new NewTask(tasks, id, new Where.On(List.of(instance)))));
    return run(tasks, wanted, together);
  }

  private static List<NewTask> anywhere(TaskTemplate tasks, List<String> ids) {
    return ids.stream().map(id -> new NewTask(tasks, id)).toList();
  }

  private Started run(TaskTemplate template, List<NewTask> wanted, boolean together) {
    Host host = engine.store().host();
    long end = host.nanoTime() + WAIT_MAX.toNanos();
    Started started = placeAfterRivals(template, wanted, together);
    if (started.unplaced().stream().allMatch(each -> each.refusal() instanceof WaitReason.Paused)
        || Preemption.scope(engine.store().latest(), template.cluster())
            == PreemptionOptions.Scope.NONE) {
      return started;
    }
    Preemption preemption = engine.preemption(template.cluster());
    try {
      while (!started.unplaced().isEmpty() && end - host.nanoTime() > 0) {
        if (end - host.nanoTime() > STOP_MAX.plus(POLL).toNanos()) {
          PreemptionOptions.Scope scope =
              Preemption.scope(engine.store().latest(), template.cluster());
          boolean _ =
              preemption.reserve(
                  request(wanted, started, together),
                  new PreemptionOptions(scope, false, STOP_MAX.toMillis()));
        }
        if (preemption.reservations().of(owner(wanted)).isEmpty()) {
          return place(template, wanted, together);
        }
        host.sleep(POLL);
        started = place(template, wanted, together);
      }
      return started;
    } catch (InterruptedException closing) {
      throw Round.shuttingDown();
    } finally {
      preemption.release(owner(wanted));
    }
  }

  /**
   * Returns the owner of the request's reservations. It is not the group, because a request can
   * name the group of another owner.
   */
  private static String owner(List<NewTask> wanted) {
    return "request:" + wanted.getFirst().id();
  }

  private static PreemptionRequest request(
      List<NewTask> wanted, Started started, boolean together) {
    List<NewTask> open =
        wanted.stream().filter(task -> !started.tasks().contains(task.id())).toList();
    TaskTemplate template = open.getFirst().template();
    List<String> instances =
        open.stream()
            .flatMap(task ->
                task.where() instanceof Where.On(List<String> ids) ? ids.stream() : Stream.empty())
            .toList();
    return new PreemptionRequest(
        owner(wanted),
        template,
        open.size(),
        together,
        instances.isEmpty() ? Where.BEST : new Where.On(instances),
        now -> open.stream().noneMatch(task -> now.hasTask(template.cluster(), task.id())));
  }

  /** Waiting work that comes first may leave capacity, so its starts are awaited. */
  private Started placeAfterRivals(TaskTemplate template, List<NewTask> wanted, boolean together) {
    Host host = engine.store().host();
    long end = host.nanoTime() + RIVALS_WAIT_MAX.toNanos();
    Started started = place(template, wanted, together);
    try {
      while (started.unplaced().stream().anyMatch(NoPlace::isBehindRival)
          && end - host.nanoTime() > 0) {
        host.sleep(POLL);
        started = place(template, wanted, together);
      }
    } catch (InterruptedException closing) {
      throw Round.shuttingDown();
    }
    return started;
  }

  /** Each turn of the loop starts a task, finds one started, or gives one up. */
  private Started place(TaskTemplate template, List<NewTask> wanted, boolean together) {
    TaskRequest request = template.options().request();
    ClientToken token = request == null ? null : request.clientToken();
    Round round = engine.round(template.cluster());
    Map<String, NoPlace> unplaced = new LinkedHashMap<>();
    for (int turn = 0; turn <= wanted.size() + SPARE_TURNS; turn++) {
      Set<String> present = present(wanted);
      List<NewTask> open =
          wanted.stream()
              .filter(task -> !present.contains(task.id()) && !unplaced.containsKey(task.id()))
              .toList();
      if (open.isEmpty() || (together && !unplaced.isEmpty())) {
        unplaced.keySet().removeAll(present);
        return new Started(List.copyOf(present), List.copyOf(unplaced.values()));
      }

      // If another request with this token takes the first ID, none of these tasks may start.
      boolean isAtomic = together || (token != null && present.isEmpty());
      for (List<NewTask> some : Lists.partition(open, isAtomic ? open.size() : 1)) {
        var _ =
            round.offer(
                WorkItem.of(some.getFirst().id(), some)
                    .onlyIf(now -> some.stream().noneMatch(task -> isUnplaced(now, task)))
                    .usingReservation(owner(wanted)));
      }
      round.finish().forEach(result -> note(result, open, unplaced));
    }
    throw EcsException.client(
        "The store has the task %s, but the archive does not show it. Use another clientToken.",
        wanted.getFirst().id());
  }

  private static boolean isUnplaced(Catalog now, NewTask task) {
    return UnplacedRows.find(now, task.template().cluster(), task.id()).isPresent();
  }

  private static void note(ItemResult result, List<NewTask> open, Map<String, NoPlace> unplaced) {
    switch (result) {
      case ItemResult.Blocked(_, _, NoPlace why) ->
          // The later tasks that ask for the same have no place either.
          open.subList(open.indexOf(why.task()), open.size()).stream()
              .filter(task -> task.where().equals(why.task().where()))
              .forEach(task -> unplaced.put(task.id(), why));
      case ItemResult.Contended(_, int attempts) ->
          throw new EcsException(
              EcsException.Kind.SERVER,
              "Other schedulers took the capacity for these tasks %d times; try again.",
              attempts);
      case ItemResult.Committed _, ItemResult.Obsolete _ -> {}
    }
  }

  private Set<String> present(List<NewTask> wanted) {
    Catalog now = Archive.including(engine.store().latest());
    Set<String> present = new LinkedHashSet<>();
    for (NewTask task : wanted) {
      if (task.template().exists(now, task.id())) {
        present.add(task.id());
      }
    }
    return present;
  }
}
