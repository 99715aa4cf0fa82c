package dev.ordinal.batch;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks all jobs of a file, and sorts out those that were submitted before. */
final class BulkSubmission {
  private static final int READ_AT_ONCE = 1_000;

  private final Jobs jobs;
  private final JobAdmission admission;
  private final boolean reruns;
  private final Set<String> names;
  private final Dependants dependants;

  /** The ended jobs of other shares whose names the file takes. */
  private final List<Job> displaced = new ArrayList<>();

  /** The names in the file that get a new identity. */
  private final Set<String> newNames = new HashSet<>();

  private final List<Job> fresh = new ArrayList<>();
  private final List<JobState> ended = new ArrayList<>();

  /**
   * Checks the jobs, and writes nothing.
   *
   * @param reruns whether a job replaces an ended one of its name
   */
  BulkSubmission(Jobs jobs, SequencedMap<String, JobRequest> requests, boolean reruns) {
    Catalog live = jobs.store().current();
    Catalog seen = Archive.including(live);
    this.jobs = jobs;
    this.reruns = reruns;
    this.names = requests.keySet();
    this.dependants = new Dependants(live);
    this.admission = new JobAdmission(seen, jobs.rights());
    Map<String, Job> stored = new HashMap<>();
    for (List<String> some : Iterables.partition(requests.keySet(), READ_AT_ONCE)) {
      JobRows.prefetch(seen, some.stream());
      some.forEach(name -> JobRows.head(seen, name).ifPresent(job -> stored.put(name, job)));
    }
    long kept = stored.values().stream().filter(job -> !reruns || !job.isOver()).count();
    jobs.requireRoom(requests.size() - (int) kept);
    Moment now = jobs.now();
    requests.forEach((name, request) -> {
      try {
        add(Job.submitted(name, request, now, fresh.size()), stored.get(name));
      } catch (EcsException | IllegalArgumentException invalid) {
        boolean lacksRight = invalid instanceof EcsException refusal && refusal.isOfTheCaller();
        throw new EcsException(
            lacksRight ? EcsException.Kind.ACCESS_DENIED : EcsException.Kind.CLIENT,
            "Nothing was submitted, because of job %s: %s",
            name,
            String.valueOf(invalid.getMessage()));
      }
    });
    if (reruns) {
      requireOrder();
      displaced.forEach(job -> dependants.requireNoneRuns(live, job, Integer.MAX_VALUE));
      new Reruns(jobs.store().latest(), fresh).check();
    }
  }

  private void add(Job asked, @Nullable Job known) {
    if (known == null) {
      newNames.add(asked.name());
      fresh.add(admission.check(asked).job());
      return;
    }
    Ownership caller = jobs.rights().in(asked.request().cluster());
    if (known.request().cluster().equals(caller.cluster())) {
      caller.requireOwner("job " + known.name(), known.request().share());
    }
    boolean hasEnded =
        known.isOver() && known.request().cluster().equals(asked.request().cluster());
    if (hasEnded) {
      ended.add(JobState.of(known));
    }
    if (!reruns || !hasEnded) {
      requireEqual(asked, known);
      requireOwnDependencies(known);
    } else if (known.request().share().equals(caller.shareOf(asked.request().share()))) {
      fresh.add(admission.check(Reruns.of(known, asked)).job());
    } else {
      displaced.add(known);
      newNames.add(known.name());
      fresh.add(admission.check(asked).job());
    }
  }

  /** An open job keeps the outcome of a deleted dependency, so it would run beside a new one. */
  private void requireOwnDependencies(Job known) {
    for (Job.Id dependency : known.dependsOn()) {
      if (!known.isOver() && newNames.contains(dependency.name())) {
        throw EcsException.client(
            "Its dependency %s was deleted or changes its share, and would run again beside it."
                + " Wait for it, or cancel it.",
            dependency.name());
      }
    }
  }

  private void requireEqual(Job asked, Job known) {
    JobOptions options =
        asked.request().optionsOrNone().withConfinement(known.request().confinement().orElse(null));
    // Later lines depend on the stored job, so this one is checked under that identity.
    JobRequest request =
        admission
            .check(
                asked
                    .withRequest(asked.request().with(options))
                    .withFirstSubmittedAt(known.id().firstSubmittedAt()))
            .job()
            .request();
    if (!known.request().equals(known.trimmed() ? request.withoutDetails() : request)) {
      throw EcsException.client(
          "A different job has this name already.%s",
          known.request().cluster().equals(request.cluster()) ? "" : " It is in another cluster.");
    }
  }

  /** A job must not take the ended run of a later line, or of its own, for its dependency. */
  private void requireOrder() {
    Set<String> later = new HashSet<>();
    for (Job job : fresh.reversed()) {
      later.add(job.name());
      if (job.request().optionsOrNone().dependencies().stream()
          .map(Dependency::job)
          .anyMatch(later::contains)) {
        throw EcsException.client(
            "Nothing was submitted, because job %s stands before a job that it depends on.",
            job.name());
      }
    }
  }

  /** Returns the jobs to submit, in their order. */
  List<Job> fresh() {
    return fresh;
  }

  /** Returns the stored jobs of these names that have ended. */
  List<JobState> ended() {
    return ended;
  }

  /** Makes way for the {@link #fresh} jobs, and returns them. */
  List<Job> prepare() {
    admission.registerImages(jobs.store());
    if (reruns) {
      ended.forEach(each -> dependants.recordFailure(jobs, each.job(), names));
    }
    jobs.forget(displaced.stream().map(Job::name).map(jobs::job).toList(), Jobs.Progress.NONE);
    return fresh;
  }
}
