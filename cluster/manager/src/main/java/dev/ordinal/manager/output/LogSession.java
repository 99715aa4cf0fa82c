package dev.ordinal.manager.output;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.OutputRequest;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves one query: the history first, and then, if asked, what the containers write next. */
final class LogSession implements AutoCloseable {
  /** Each takes a channel to an agent. */
  static final int CONTAINERS_MAX = 100;

  private static final Duration LOOK_PAUSE = Duration.ofMillis(500);

  private final LogsService site;
  private final Caller caller;
  private final LogQuery query;
  private final boolean wantsAll;
  private final MessageChannel channel;
  private final CallerOutput out;
  private final List<Thread> followers = new ArrayList<>();

  /** The containers that were shown or left out for good. */
  private final Set<String> known = new HashSet<>();

  private boolean hasToldLimit;
  private long asked;
  private long unread;

  LogSession(LogsService site, Caller caller, LogRequest request, MessageChannel channel) {
    this.site = site;
    this.caller = caller;
    this.query = request.query();
    this.wantsAll = request.allContainers();
    this.channel = channel;
    this.out = new CallerOutput(channel);
  }

  void run() throws ChannelException, InterruptedException {
    caller.require(
        ClusterRight.READ_CLUSTER, TaskSelection.clusterOf(query.cluster(), query.target()));
    Catalog seen = site.store().current();
    TaskSelection selection = TaskSelection.of(seen, query.cluster(), query.target());
    caller.in(selection.cluster()).requireOutput(selection.name(), selection.tasks());
    List<ContainerRef> all = containers(selection);
    requireContainer(selection, all);
    if (selection.kind() == TaskSelection.Kind.TASK && !selection.tasks().getFirst().isPlaced()) {
      serveUnplaced(selection);
      return;
    }
    all.forEach(container -> known.add(identity(container)));
    if (all.isEmpty()) {
      out.notice("%s has no tasks yet.".formatted(selection.name()));
    } else if (wantsAll) {
      historyBeyondLimit(selection, seen, all);
    } else if (all.size() > CONTAINERS_MAX || selection.hasMore()) {
      out.notice(
          "This shows the %d running or newest of %s containers. Name a task to see another."
              .formatted(CONTAINERS_MAX, (selection.hasMore() ? "over " : "") + all.size()));
    }
    history(all.stream().limit(CONTAINERS_MAX).toList().reversed(), true);
    if (query.follow()) {
      follow(selection);
    } else if (unread > 0) {
      throw new ChannelException(
          "The output is incomplete: %d of %d containers could not be read."
              .formatted(unread, asked));
    } else if (selection.kind() == TaskSelection.Kind.TASK) {
      tellIfNeverStarted(selection.tasks().getFirst());
    }
  }

  /**
   * Sends what the containers after the first {@link #CONTAINERS_MAX} have written, this many at a
   * time. A follower gets the running ones among them when it has a place for them.
   */
  private void historyBeyondLimit(TaskSelection selection, Catalog seen, List<ContainerRef> all)
      throws ChannelException, InterruptedException {
    List<ContainerRef> rest = new ArrayList<>();
    for (ContainerRef container : Iterables.skip(all, CONTAINERS_MAX)) {
      if (goesOn(container)) {
        known.remove(identity(container));
      } else {
        rest.add(container);
      }
    }
    Iterator<ContainerRef> each =
        Stream.concat(containers(selection, selection.older(seen)), rest.reversed().stream())
            .iterator();
    while (each.hasNext()) {
      history(ImmutableList.copyOf(Iterators.limit(each, CONTAINERS_MAX)), false);
    }
  }

  private boolean goesOn(ContainerRef container) {
    return query.follow() && !container.task().progress().isStopped();
  }

  /** A task without an instance has no output. A follower waits until it gets one, or stops. */
  private void serveUnplaced(TaskSelection selection)
      throws ChannelException, InterruptedException {
    Task task = selection.tasks().getFirst();
    if (task.progress().isStopped()) {
      out.notice(
          "The task was stopped before it had an instance: " + task.progress().stoppedReason());
      return;
    }
    out.notice("The task waits for capacity, so it has no output yet.");
    while (query.follow() && !channel.await(LOOK_PAUSE)) {
      caller.require(ClusterRight.READ_CLUSTER, selection.cluster());
      if (UnplacedRows.waiting(site.store().latest(), selection.cluster(), task.id()).isEmpty()) {
        run();
        return;
      }
    }
  }

  private List<ContainerRef> containers(TaskSelection selection) {
    return containers(selection, selection.tasks().stream()).toList();
  }

  private Stream<ContainerRef> containers(TaskSelection selection, Stream<Task> tasks) {
    Ownership reader = caller.in(selection.cluster());
    return tasks
        .filter(task -> !reader.hides(task))
        .flatMap(ContainerRef::of)
        .filter(each -> query.container() == null || each.name().equals(query.container()));
  }

  /** A scheduler may use the ID of a stopped task again. */
  private static String identity(ContainerRef container) {
    return container.key() + "/" + container.task().createdAt().millis();
  }

  private void requireContainer(TaskSelection selection, List<ContainerRef> found) {
    if (found.isEmpty() && !selection.tasks().isEmpty()) {
      throw EcsException.invalid(
          "%s has no container '%s', only %s.",
          selection.name(),
          query.container(),
          selection.tasks().stream()
              .flatMap(ContainerRef::of)
              .map(ContainerRef::name)
              .distinct()
              .sorted()
              .collect(Collectors.joining(", ")));
    }
  }

  private void tellIfNeverStarted(Task task) throws ChannelException, InterruptedException {
    Task.Progress progress = task.progress();
    if (progress.stopCode() == Task.StopCode.TASK_FAILED_TO_START) {
      String text = "The task failed to start: " + progress.stoppedReason();
      out.send(List.of(LogEntry.notice(task.id(), "", Instant.now(), text)));
    }
  }

  private void history(List<ContainerRef> containers, boolean isLast)
      throws ChannelException, InterruptedException {
    try (LogHistory history = new LogHistory(site.agents())) {
      history.send(containers, query, out);
      Map<ContainerRef, String> failures = history.failures();
      asked += containers.size();
      unread += failures.size();
      if (isLast && unread > 0 && unread == asked && containers.stream().noneMatch(this::goesOn)) {
        throw new ChannelException(failures.values().iterator().next());
      }
      for (Map.Entry<ContainerRef, String> failure : failures.entrySet()) {
        out.send(List.of(failure.getKey().notice(Instant.now(), failure.getValue())));
      }
      for (ContainerRef container : containers) {
        if (goesOn(container)) {
          OutputRequest request = LogHistory.request(container, query);
          OptionalLong reached = history.position(container);
          request = reached.isPresent() ? request.from(reached.getAsLong()) : request;
          start(container, request, failures.getOrDefault(container, ""));
        }
      }
    }
  }

  private void start(ContainerRef container, OutputRequest request, String told) {
    followers.add(
        Thread.ofVirtual()
            .name("logs")
            .start(new LogFollower(site, container, request, told, out)));
  }

  private void follow(TaskSelection first) throws ChannelException, InterruptedException {
    boolean isOfTask = first.kind() == TaskSelection.Kind.TASK;
    String target = first.kind().name().toLowerCase(Locale.ROOT) + ":" + first.name();
    long seen = 0;
    Ownership before = caller.in(first.cluster());
    boolean hasAll = isOfTask;
    // A caller sends nothing, so this waits for its end.
    while (!(hasAll && followers.isEmpty()) && !channel.await(LOOK_PAUSE)) {
      // A right that was taken away ends the stream.
      caller.require(ClusterRight.READ_CLUSTER, first.cluster());
      if (caller.in(first.cluster()).hasLostOutputOf(before)) {
        throw new ChannelException("Your rights have changed. Repeat the command.");
      }
      followers.removeIf(follower -> !follower.isAlive());
      Catalog catalog = site.store().latest();
      if (!hasAll && catalog.order() != seen) {
        boolean isComplete = pickUp(containers(TaskSelection.of(catalog, first.cluster(), target)));
        seen = isComplete ? catalog.order() : seen;
        hasAll = isComplete && first.kind() == TaskSelection.Kind.JOB && hasEnded(catalog, first);
      }
    }
  }

  private static boolean hasEnded(Catalog catalog, TaskSelection job) {
    return JobRows.find(Archive.including(catalog), job.name())
        .map(JobState::job)
        .filter(found -> found.isOver() && found.request().cluster().equals(job.cluster()))
        .isPresent();
  }

  /** Follows new containers from their first line. Returns false if some must wait for a place. */
  private boolean pickUp(List<ContainerRef> all) throws ChannelException, InterruptedException {
    known.retainAll(all.stream().map(LogSession::identity).collect(Collectors.toSet()));
    for (ContainerRef container : all.reversed()) {
      if (known.contains(identity(container))) {
        continue;
      } else if (followers.size() >= CONTAINERS_MAX) {
        if (!hasToldLimit) {
          out.notice("%d containers are followed; new ones wait.".formatted(CONTAINERS_MAX));
        }
        hasToldLimit = true;
        return false;
      }
      known.add(identity(container));
      OutputRequest.Range since = OutputRequest.Range.startingAt(query.sinceMillis());
      start(container, container.request(since, OutputRequest.Range.ALL, null), "");
    }
    return true;
  }

  @Override
  public void close() {
    followers.forEach(Thread::interrupt);
  }
}
