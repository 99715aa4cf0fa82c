package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.Shape;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.history.Archiver;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Checks the jobs of one submission, and their caller's rights. Every way in passes here. */
final class JobAdmission {
  private final Catalog seen;
  private final Rights rights;
  private final Supplier<Boolean> hasNoOldManager;

  /** Later jobs of the submission may depend on these. So dependencies form no cycle. */
  private final Map<String, JobRequest> earlier = new HashMap<>();

  private final Map<String, TaskDefinition> newImages = new TreeMap<>();

  JobAdmission(Catalog seen, Rights rights) {
    this.seen = seen;
    this.rights = rights;
    this.hasNoOldManager = Suppliers.memoize(() -> Archiver.isSupported(seen));
  }

  /** Returns the job with the ARN of its definition, or throws why it cannot run. */
  Candidate check(Job asked) {
    JobRequest wish = asked.wish();
    rights.require(ClusterRight.WRITE_CLUSTER, wish.cluster());
    Jobs.requireActive(seen, wish.cluster());
    TaskDefinition definition = definition(wish);
    requireUse(rights, wish, definition);
    if (wish.options() != null && !hasNoOldManager.get()) {
      throw EcsException.client(
          "A server of release 0.4.0 would ignore the options of this job. Upgrade it first.");
    }
    wish.optionsOrNone().dependencies().forEach(each -> check(each, wish));
    Job job =
        asked
            .with(wish.of(definition.taskDefinitionArn()))
            .waitingFor(asked.waitsFor().stream().filter(this::isOpen).toList());
    Candidate candidate = new Candidate(JobState.of(job), Shape.of(job, definition));
    // The last task has the longest overrides, unless the ranks have their own.
    int first = wish.gang() && wish.optionsOrNone().batch() != null ? 0 : wish.count() - 1;
    IntStream.range(first, wish.count()).forEach(number -> JobItems.template(candidate, number));
    earlier.put(job.name(), wish);
    return candidate;
  }

  static void requireUse(Rights rights, JobRequest wish, TaskDefinition definition) {
    rights.requireUse(Entitlement.OF_JOB, wish.entitlement());
    DefinitionRights.requireUse(rights, definition);
  }

  private TaskDefinition definition(JobRequest wish) {
    if (!ImageDefinitions.isNamedBy(wish)) {
      return seen.definition(wish.taskDefinition())
          .filter(TaskDefinition::isActive)
          .orElseThrow(() ->
              EcsException.client("There is no active task definition %s.", wish.taskDefinition()));
    }
    TaskDefinition definition = ImageDefinitions.of(seen, wish);
    if (definition.revision() > seen.lastRevision(definition.family())) {
      rights.require(ClusterRight.WRITE_FAMILY, definition.family());
      newImages.put(definition.family(), definition);
    }
    return definition;
  }

  /** A job that has succeeded may be deleted at any time. */
  private boolean isOpen(Dependency dependency) {
    return earlier.containsKey(dependency.job())
        || JobRows.head(Archive.including(seen), dependency.job())
            .map(Job::end)
            .filter(end -> end.result() == End.Result.SUCCEEDED)
            .isEmpty();
  }

  private void check(Dependency dependency, JobRequest wish) {
    JobRequest other =
        Optional.ofNullable(earlier.get(dependency.job()))
            .or(() -> JobRows.head(Archive.including(seen), dependency.job()).map(Job::wish))
            .filter(found -> found.cluster().equals(wish.cluster()))
            .orElseThrow(() ->
                EcsException.client(
                    "The cluster has no job %s to depend on. Submit that one first.",
                    dependency.job()));
    if (dependency.sameIndex() && (other.gang() || other.count() != wish.count())) {
      throw EcsException.client(
          "The same indexes need two arrays of one size. This job has %d tasks, and %s %s.",
          wish.count(), dependency.job(), other.gang() ? "is a gang" : "has " + other.count());
    }
  }

  /** Registers the definitions for the images that the checked jobs name. */
  void registerImages(Clusters store) {
    newImages
        .values()
        .forEach(each -> store.change(draft -> ImageDefinitions.register(draft, each)));
  }
}
