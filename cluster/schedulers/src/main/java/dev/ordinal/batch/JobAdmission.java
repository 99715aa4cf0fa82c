package dev.ordinal.batch;

import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.StoredRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.batch.plan.ResolvedTask;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.GangVariables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the jobs of one submission, and their caller's rights. Every way in passes here. */
final class JobAdmission {
  private final Catalog seen;
  private final Rights rights;
  private final Map<String, Queue> queues = new HashMap<>();

  /** By cluster and requested share. */
  private final Map<List<String>, Optional<Confinement>> confinements = new HashMap<>();

  /**
   * The checked jobs of the submission. Only later ones may depend on them, so dependencies form no
   * cycle.
   */
  private final Map<String, Job> earlier = new HashMap<>();

  private final Map<String, TaskDefinition> newImages = new TreeMap<>();

  JobAdmission(Catalog seen, Rights rights) {
    this.seen = seen;
    this.rights = rights;
  }

  /** Returns the job with the ARN of its definition, or throws why it cannot run. */
  ResolvedJob check(Job asked) {
    Ownership caller = rights.in(Attribution.inCluster(asked.request().cluster()));
    caller.requireWork();
    Jobs.requireActive(seen, caller.cluster());
    JobRequest request = confined(asked.request(), caller);
    TaskDefinition definition = definition(request);
    requireUse(seen, rights, request, definition);
    // The run of a schedule is no new use.
    if (asked.schedule() == null) {
      checkNewUse(request, definition);
    }
    List<Dependency> dependencies = request.optionsOrNone().dependencies();
    Job job =
        asked
            .with()
            .request(request.withTaskDefinition(definition.taskDefinitionArn()))
            .customScheduler(customScheduler(request))
            .dependsOn(
                dependencies.stream().map(each -> resolve(each, request).id()).distinct().toList())
            .waitsFor(
                dependencies.stream()
                    .filter(each -> !resolve(each, request).hasSucceeded())
                    .toList())
            .build();
    ResolvedJob resolved = new ResolvedJob(JobState.of(job), ResolvedTask.of(job, definition));
    // The last task has the longest overrides, unless the ranks have their own.
    int first = request.gang() && request.optionsOrNone().batch() != null ? 0 : request.count() - 1;
    IntStream.range(first, request.count())
        .forEach(number -> requireNetwork(caller, JobItems.template(resolved, number)));
    earlier.put(job.name(), job);
    return resolved;
  }

  private void checkNewUse(JobRequest request, TaskDefinition definition) {
    if (StoredRequest.variables(request).containsKey(Confinement.VARIABLE)) {
      throw EcsException.client(
          "The variable %s is reserved. Choose another name.", Confinement.VARIABLE);
    }
    VolumeRows.check(seen, request.cluster(), request.volumeUse(definition), List.of());
  }

  /** Returns the request of a team with its share, its limits, and a size for a bare image. */
  private JobRequest confined(JobRequest asked, Ownership caller) {
    // A repeated submission is checked under the terms of the first.
    Confinement confinement =
        confinements
            .computeIfAbsent(
                List.of(asked.cluster(), asked.share()),
                _ -> Confinements.of(seen, caller, asked.share()))
            .map(fresh ->
                asked
                    .confinement()
                    .filter(first -> first.team().equals(fresh.team()))
                    .orElse(fresh))
            .orElse(null);
    if (confinement == null) {
      return asked;
    }
    TaskSettings settings = asked.settingsOrNone();
    if (ImageDefinitions.isNamedBy(asked)) {
      settings =
          settings
              .withCpu(Objects.requireNonNullElse(settings.cpu(), confinement.defaults().cpu()))
              .withMemory(
                  Objects.requireNonNullElse(settings.memory(), confinement.defaults().memory()));
    }
    return asked
        .with()
        .share(confinement.team())
        .settings(settings)
        .options(asked.optionsOrNone().withConfinement(confinement))
        .build();
  }

  /** A gang that sets this variable itself would keep the network of its host. */
  private static void requireNetwork(Ownership caller, TaskTemplate task) {
    if (task.overrides().containerOverrides().stream()
        .flatMap(each -> ApiRequest.orEmpty(each.environment()).stream())
        .anyMatch(each -> each.name().equals(GangVariables.NETWORK_MODE))) {
      caller.requireHost("set the variable " + GangVariables.NETWORK_MODE);
    }
  }

  /** Returns the custom scheduler of a job that joins the queue now, or null. */
  @Nullable String customScheduler(JobRequest request) {
    return queues
        .computeIfAbsent(request.cluster(), cluster -> Queue.of(seen, cluster))
        .customSchedulerOf(request);
  }

  static void requireUse(
      Catalog seen, Rights rights, JobRequest request, TaskDefinition definition) {
    Ownership caller = rights.in(request.cluster());
    caller.requireUse(Entitlement.OF_JOB, request.entitlement());
    DefinitionRights.requireUse(rights, definition);
    caller.requireMachine(definition, request.gang());
    if (request.gang()
        && ImageDefinitions.isNamedBy(request)
        && Sandboxes.of(seen, request.cluster(), request.share()).isPresent()) {
      throw EcsException.client(
          "The share %s has a sandbox, which has no network for a gang."
              + " Leave out --gang, or use another share.",
          request.share());
    }
    Sandboxes.check(seen, request.cluster(), request.share(), definition);
  }

  private TaskDefinition definition(JobRequest request) {
    if (!ImageDefinitions.isNamedBy(request)) {
      return seen.definition(request.taskDefinition())
          .filter(TaskDefinition::isActive)
          .orElseThrow(() ->
              EcsException.client(
                  "There is no active task definition %s.", request.taskDefinition()));
    }
    TaskDefinition definition = ImageDefinitions.of(seen, request);
    if (definition.revision() > seen.lastRevision(definition.family())) {
      // The image alone decides the content, so a team cannot change what others run.
      if (!rights.in(request.cluster()).isOfTeam()) {
        rights.require(ClusterRight.WRITE_FAMILY, definition.family());
      }
      newImages.put(definition.family(), definition);
    }
    return definition;
  }

  /** Returns the job that a dependency means, or throws why there is none. */
  private Job resolve(Dependency dependency, JobRequest request) {
    Job job =
        Optional.ofNullable(earlier.get(dependency.job()))
            .or(() -> JobRows.head(Archive.including(seen), dependency.job()))
            .filter(found -> found.request().cluster().equals(request.cluster()))
            .orElseThrow(() ->
                EcsException.client(
                    "The cluster has no job %s to depend on. Submit that one first.",
                    dependency.job()));
    JobRequest other = job.request();
    rights.in(other.cluster()).requireDependency(job.name(), other.share());
    if (dependency.sameIndex() && (other.gang() || other.count() != request.count())) {
      throw EcsException.client(
          "The same indexes need two arrays of one size. This job has %d tasks, and %s %s.",
          request.count(), dependency.job(), other.gang() ? "is a gang" : "has " + other.count());
    }
    return job;
  }

  /** Registers the definitions for the images that the checked jobs name. */
  void registerImages(Clusters store) {
    newImages
        .values()
        .forEach(each -> store.change(draft -> ImageDefinitions.register(draft, each)));
  }
}
