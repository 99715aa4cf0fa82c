package dev.ordinal.batch;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.DependencyReview;
import dev.ordinal.client.Key;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the jobs that others depend on, and keeps their outcomes. Each such job has a <em>pin</em>:
 * a row that takes its outcome when the job is archived or deleted. The pin stays while a dependant
 * may still run.
 */
final class Dependencies {
  static final Shelf<Pin> PINS = new Shelf<>("job-pins", Pin.class);

  /** The most pins that one transaction deletes. */
  private static final int DELETED_MAX = 200;

  private Dependencies() {}

  /** The row of a pin. {@code ended} is null while the job has its own row in memory. */
  record Pin(@Nullable Job ended) {}

  private static String row(Job.Id id) {
    return id.name() + "." + id.firstSubmittedAt().millis();
  }

  static Key key(Job.Id id) {
    return PINS.key(row(id));
  }

  static boolean isPinned(Catalog seen, Job job) {
    return seen.view().get(key(job.id())).isPresent();
  }

  /** Returns the latest run of a job. {@code live} does not include the archive. */
  static Optional<Job> find(Catalog live, Job.Id id) {
    return stored(live, id)
        .or(() -> live.on(PINS, row(id)).map(Pin::ended))
        .or(() -> stored(Archive.including(live), id));
  }

  private static Optional<Job> stored(Catalog seen, Job.Id id) {
    return JobRows.head(seen, id.name()).filter(job -> job.id().equals(id));
  }

  /** Returns a slice after its {@link DependencyReview}. */
  static Slice reviewed(Catalog live, JobState state, Slice slice, Moment now) {
    return new DependencyReview(
            state, (id, index) -> find(live, id).flatMap(job -> JobRows.slice(live, job, index)))
        .of(slice.with(identified(live, slice.job())), now);
  }

  /**
   * Returns a job with the identities of its dependencies. Release 0.5.0 has stored only their
   * names.
   */
  static Job identified(Catalog live, Job job) {
    List<Dependency> named = job.request().optionsOrNone().dependencies();
    if (named.isEmpty() || !job.dependsOn().isEmpty()) {
      return job;
    }
    return job.withDependsOn(
        named.stream()
            .map(each ->
                JobRows.head(Archive.including(live), each.job())
                    .filter(other -> other.request().cluster().equals(job.request().cluster()))
                    .filter(other -> isMeant(job, each, other))
                    .map(Job::id)
                    .orElseGet(() -> new Job.Id(each.job(), new Moment(0))))
            .distinct()
            .toList());
  }

  /** A job that is younger than its dependant can only be a rerun, which keeps its share. */
  private static boolean isMeant(Job dependant, Dependency dependency, Job other) {
    return other.id().firstSubmittedAt().millis() <= dependant.submittedAt().millis()
        || (other.request().share().equals(dependant.request().share())
            && (dependant.waitsFor().contains(dependency) || other.hasSucceeded()));
  }

  /**
   * Pins the dependencies of a job. It writes the pins of ended jobs again, which refuses a
   * concurrent {@link #sweep}.
   *
   * @param isUnfinished spares the read of such a job, so that its progress causes no conflict
   */
  static void pin(Draft draft, Job dependant, Predicate<Job.Id> isUnfinished) {
    for (Job.Id id : dependant.dependsOn()) {
      Optional<Pin> known = draft.on(PINS, row(id));
      if (known.isEmpty()) {
        Optional<Job> archived =
            isUnfinished.test(id) || stored(draft, id).isPresent()
                ? Optional.empty()
                : stored(Archive.including(draft), id);
        draft.put(PINS, row(id), new Pin(archived.map(Job::withoutDetails).orElse(null)));
      } else if (known.get().ended() != null && !isUnfinished.test(id)) {
        draft.put(PINS, row(id), known.get());
      }
    }
  }

  static boolean isUnfinished(Catalog live, Job.Id id) {
    return stored(live, id).filter(job -> !job.isOver()).isPresent();
  }

  /** Keeps the outcome of a job that leaves memory, if it is pinned. */
  static void keepOutcome(Draft draft, JobState ended) {
    if (isPinned(draft, ended.job())) {
      draft.put(PINS, row(ended.job().id()), new Pin(ended.archived().withoutDetails()));
    }
  }

  /**
   * Drops the outcome of a job that runs again. That refuses the starts that were planned on it.
   */
  static void dropOutcome(Draft draft, Job job) {
    if (isPinned(draft, job)) {
      draft.put(PINS, row(job.id()), new Pin(null));
    }
  }

  /** Returns whether the pins of a job's dependencies are the same in two states. */
  static boolean areUnchanged(Catalog seen, Catalog now, Job dependant) {
    return dependant.dependsOn().stream()
        .map(Dependencies::row)
        .allMatch(row -> PINS.version(seen, row) == PINS.version(now, row));
  }

  /** Returns the keys of the empty rows by which an archived job keeps its pins. */
  static Stream<Key> uses(Job dependant) {
    return needed(dependant).map(row -> ArchiveKeys.pinUse(dependant.name(), row));
  }

  private static Stream<String> needed(Job dependant) {
    return dependant.hasSucceeded()
        ? Stream.empty()
        : dependant.dependsOn().stream().map(Dependencies::row);
  }

  /** Deletes the pins that no job needs any more. It reads all jobs in memory. */
  static void sweep(ClusterStore store) {
    Catalog seen = store.latest();
    Set<String> unused = PINS.names(seen, "").collect(Collectors.toCollection(TreeSet::new));
    JobRows.heads(seen, "")
        .flatMap(job -> Stream.concat(Stream.of(row(job.id())), needed(job)))
        .forEach(unused::remove);
    if (!unused.isEmpty()) {
      store
          .client()
          .snapshot()
          .scan(ArchiveKeys.PIN_USES)
          .forEach(use -> unused.remove(Keys.last(use.key())));
    }
    for (List<String> some : Iterables.partition(unused, DELETED_MAX)) {
      store.update(draft ->
          some.stream()
              .filter(row -> PINS.version(draft, row) == PINS.version(seen, row))
              .forEach(row -> draft.delete(PINS, row)));
    }
  }
}
