package dev.ordinal.replay.source;

import dev.ordinal.batch.RowTranslation;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.SubmittedRows;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.replay.trace.SharingSettings;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.workload.EnvironmentWorkloads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/** Interprets the rows of one cluster for the logs of its instances and tasks. */
final class ClusterRows {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();
  private static final String KIT_GROUP = "scheduler:";

  private final String cluster;

  private final TaskLog tasks;
  private final Demands demands = new Demands();
  private final JobArrivals jobs;
  private final ServiceArrivals services;

  /** By prefix, in the order in which the rows of one moment are read. */
  private final SequencedMap<Key, RowReader> readers = new LinkedHashMap<>();

  /** The tasks of the rows in the queues of the kit. */
  private final Map<String, List<TaskLog.Place>> submitted = new HashMap<>();

  /** The attempts of those that have started. Each further one arrives as a new task. */
  private final Map<String, Integer> attempts = new HashMap<>();

  private final Map<String, Long> conflictsOfCopies = new HashMap<>();
  private final SortedMap<String, Long> conflicts = new TreeMap<>();
  private final SortedSet<String> unreadable = new TreeSet<>();
  private SharingSettings sharing = SharingSettings.NONE;
  private boolean hasGangs;
  private boolean isInitial = true;
  private long now;

  /** Both parts get the key without its prefix. */
  private record RowReader(BiConsumer<String, Value> put, Consumer<String> deleted) {}

  ClusterRows(String cluster, InstanceLog instances, TaskLog tasks) {
    this.cluster = cluster;

    this.tasks = tasks;
    this.jobs = new JobArrivals(tasks, demands);
    this.services = new ServiceArrivals(tasks, demands);
    read(Keys.DEFINITIONS.under(), TaskDefinition.class, (_, row) -> demands.define(row));
    readers.put(
        Keys.AGENTS.under(cluster).start(),
        new RowReader(
            (id, _) -> instances.agent(id, true, now), id -> instances.agent(id, false, now)));
    read(
        Keys.INSTANCES.under(cluster),
        ContainerInstance.class,
        (id, row) -> instances.instance(id, row, now));
    read(Keys.TASKS.under(cluster), Task.class, (_, row) -> task(row));
    read(Keys.SERVICES.under(cluster), Service.class, (_, row) -> services.service(row, now));
    read(under(Slice.SHELF), Slice.Stored.class, this::slice);
    readers.put(
        under(Job.SHELF).start(),
        new RowReader((_, row) -> job(parse(row, Job.class)), jobs::ended));
    readers.put(
        SubmittedRows.attemptsPrefix(cluster),
        new RowReader(
            (name, row) -> attempts.put(name, SubmittedRows.attempt(row)), attempts::remove));
    readers.put(SubmittedRows.prefix(cluster), new RowReader(this::submit, this::withdraw));
    read(Keys.SCHEDULERS.under(), SchedulerFigures.class, this::figures);
    readSetting(
        Keys.SHARING.key(cluster),
        SharingPolicy.class,
        SharingPolicy.DEFAULT,
        row -> sharing = new SharingSettings(row, sharing.queue()));
    readSetting(
        Queue.SHELF.key(cluster),
        Queue.class,
        Queue.USUAL,
        row -> sharing = new SharingSettings(sharing.policy(), row));
  }

  /** The key is also a prefix of those of clusters with longer names. */
  private <T> void readSetting(Key key, Class<T> type, T usual, Consumer<T> reader) {
    BiConsumer<String, Supplier<T>> ifOwn =
        (rest, row) -> {
          if (rest.isEmpty()) {
            reader.accept(row.get());
          }
        };
    readers.put(
        key,
        new RowReader(
            (rest, value) -> ifOwn.accept(rest, () -> parse(value, type)),
            rest -> ifOwn.accept(rest, () -> usual)));
  }

  /** The last settings of the cluster. */
  SharingSettings sharing() {
    return sharing;
  }

  List<Key> prefixes() {
    return List.copyOf(readers.keySet());
  }

  /** Takes a row from before the span. They come in the order of the prefixes. */
  void initially(Row row) {
    apply(List.of(new Change(row.key(), row, OrderId.NONE)));
  }

  /** Takes a transaction of the span. */
  void changed(List<Change> changes, long time) {
    isInitial = false;
    now = time;
    followConversions(changes);
    apply(changes);
  }

  /** A row that becomes a job keeps its arrival, class and priority. */
  private void followConversions(List<Change> changes) {
    Key prefix = SubmittedRows.prefix(cluster);
    Set<Key> created =
        changes.stream()
            .filter(change -> change.priorOrder().equals(OrderId.NONE))
            .map(Change::key)
            .collect(Collectors.toSet());
    for (Change change : changes) {
      if (change.isDeletion() && change.key().startsWith(prefix)) {
        String row = change.key().text().substring(prefix.text().length());
        List<TaskLog.Place> places = submitted.get(row);
        if (places != null && created.contains(Job.SHELF.key(jobOf(row)))) {
          jobs.adopt(jobOf(row), places);
        }
      }
    }
  }

  private String jobOf(String row) {
    String[] names = row.split("/", 2);
    return RowTranslation.name(new TaskQueue(cluster, names[0]), names[1]);
  }

  /** The conflicts that schedulers have announced during the span. */
  SortedMap<String, Long> conflicts() {
    return conflicts;
  }

  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (hasGangs) {
      notes.add("The span has gangs in rows. Unless they became jobs, they start one by one.");
    }
    if (!unreadable.isEmpty()) {
      notes.add(
          String.format(
              Locale.ROOT,
              "Rows that cannot be read are left out: %,d, the first being %s.",
              unreadable.size(),
              unreadable.getFirst()));
    }
    return notes;
  }

  private void apply(List<Change> changes) {
    readers.forEach((prefix, reader) ->
        changes.stream()
            .filter(change -> change.key().startsWith(prefix))
            .forEach(change -> apply(change, prefix, reader)));
  }

  private void apply(Change change, Key prefix, RowReader reader) {
    try {
      String name = change.key().text().substring(prefix.text().length());
      if (change.content() instanceof Value value) {
        reader.put().accept(name, value);
      } else {
        reader.deleted().accept(name);
      }
    } catch (RuntimeException malformed) {
      // Any client can write these rows, and the cluster's schedulers skip such a row too.
      unreadable.add(change.key().toString());
    }
    Trace.requireTasksWithinLimit(tasks.size());
  }

  private void task(Task task) {
    boolean isStopped = task.progress().isStopped();
    if (!isStopped && !tasks.isRunning(task)) {
      start(task);
    } else if (isStopped && tasks.isRunning(task)) {
      tasks.stop(task, jobs.endOf(task), jobs.placeOf(task), now);
    }
    services.task(task, now);
  }

  private void start(Task task) {
    String group = task.group();
    String scheduler =
        group.startsWith(KIT_GROUP) ? group.substring(KIT_GROUP.length()) : "RunTask";
    TaskLog.Request plain =
        new TaskLog.Request(scheduler, group, 0, demands.of(task, List.of()), task.entitlement());
    Optional<Service> service = services.serviceOf(task);
    Optional<TaskLog.Request> ofJob = jobs.requestOf(task);
    if (isInitial || group.startsWith(EnvironmentWorkloads.GROUP)) {
      tasks.startPinned(task, plain, now);
    } else if (service.isPresent()) {
      services.start(task, service.get(), now);
    } else if (ofJob.isPresent()) {
      tasks.start(task, jobs.placeOf(task), ofJob.get(), now);
    } else {
      tasks.start(task, new TaskLog.Place(group, task.id()), plain, now);
    }
  }

  private void job(Job job) {
    if (job.request().cluster().equals(cluster)) {
      jobs.job(job, now);
    }
  }

  private void slice(String name, Slice.Stored slice) {
    if (isInitial) {
      jobs.earlySlice(name, slice);
    } else {
      jobs.slice(name, slice, now);
    }
  }

  /** The name of the row is {@code SCHEDULER/NAME}. */
  private void submit(String row, Value value) {
    String[] names = row.split("/", 2);
    Scheduler.Identity owner = new Scheduler.Identity(names[0], EcsRecords.REALM, cluster);
    Submission submission = SubmittedRows.parse(value);
    TaskDefinition definition = demands.definition(submission.definition());
    TaskLog.Request request =
        new TaskLog.Request(
            owner.name(),
            submission.spec().tags().getOrDefault(TraceTask.CLASS_TAG, owner.group()),
            submission.priority(),
            Demands.of(SubmittedRows.need(submission, definition), definition, List.of()),
            Entitlement.ofGroup(owner.group()));
    List<TaskLog.Place> places =
        IntStream.range(0, submission.count())
            .mapToObj(index ->
                new TaskLog.Place(
                    owner.group(), owner.taskId(names[1], index, attempts.getOrDefault(row, 0))))
            .toList();
    withdraw(row);
    submitted.put(row, places);
    places.forEach(place -> tasks.arrive(place, request, now));
    hasGangs |= places.size() > 1;
  }

  private void withdraw(String row) {
    Optional.ofNullable(submitted.remove(row)).ifPresent(places -> places.forEach(tasks::withdraw));
  }

  private void figures(String copy, SchedulerFigures figures) {
    long total = figures.conflicts().values().stream().mapToLong(count -> count).sum();
    long before = Objects.requireNonNullElse(conflictsOfCopies.put(copy, total), 0L);
    if (!isInitial && (figures.cluster() == null || cluster.equals(figures.cluster()))) {
      conflicts.merge(figures.scheduler(), total - before, Long::sum);
    }
  }

  /** For rows whose deletion means nothing here. */
  private <T> void read(KeyRange rows, Class<T> type, BiConsumer<String, T> reader) {
    readers.put(
        rows.start(),
        new RowReader((name, value) -> reader.accept(name, parse(value, type)), _ -> {}));
  }

  private static KeyRange under(Shelf<?> shelf) {
    return KeyRange.prefix(Keys.ROOT.text() + shelf.name() + "/");
  }

  private static <T> T parse(Value value, Class<T> type) {
    return MAPPER.readValue(value.toBytes(), type);
  }
}
