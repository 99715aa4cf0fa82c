package dev.ordinal.batch;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.batch.plan.ResolvedTask;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.placement.TaskSize;
import dev.ordinal.scheduler.chain.Topology;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives equal jobs the same {@link ResolvedTask}, which is kept while one of them uses it. */
public final class JobResolver {
  private final Cache<Kind, ResolvedTask> known =
      Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

  private record Kind(
      String definition,
      boolean hasCommand,
      TaskSize size,
      @Nullable String strategy,
      Topology topology,
      Optional<Confinement> confinement,
      Optional<Sandbox> sandbox) {}

  /** Reads the job of this name, if the cluster has one. */
  public Optional<ResolvedJob> find(Catalog seen, String cluster, String name) {
    return JobRows.find(seen, name)
        .filter(state -> state.job().request().cluster().equals(cluster))
        .flatMap(state -> resolve(seen, state));
  }

  /** Empty if the job is not valid. A revision is never deleted while a job names it. */
  Optional<ResolvedJob> resolve(Catalog seen, JobState state) {
    Job job = state.job();
    TaskSettings settings = job.request().settingsOrNone();
    Kind kind =
        new Kind(
            job.request().taskDefinition(),
            !job.commandOf(0).isEmpty(),
            settings.size(),
            settings.strategy(),
            settings.topologyOrAny(),
            job.request().confinement(),
            Sandboxes.of(seen, job.request().cluster(), job.request().share()));
    return Job.SHELF.tolerating(
        seen,
        job.name(),
        () -> {
          ResolvedTask task =
              known.get(
                  kind,
                  _ ->
                      ResolvedTask.of(
                          job,
                          seen.definition(kind.definition)
                              .map(found ->
                                  kind.sandbox.map(each -> each.applyTo(found)).orElse(found))
                              .orElseThrow(() ->
                                  EcsException.client(
                                      "There is no task definition %s.", kind.definition))));
          return Optional.of(new ResolvedJob(state, task));
        });
  }
}
