package dev.ordinal.batch.aws;

import com.google.common.collect.Multimaps;
import dev.ordinal.batch.JobChanges;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.Page;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.inspect.PoolFindings;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the operations that name jobs. */
final class JobCalls {
  private static final int ID_DIGITS = 12;
  private static final int REASON_MAX = 1_024;

  /** A request may name anything, also what is too long for a key. */
  private static final int PREFETCHED_NAME_MAX = 128;

  private JobCalls() {}

  /** A repeated request has the same ID, and finds its job. */
  static ObjectNode submit(BatchCall call) {
    String cluster = queue(call);
    call.rights().in(cluster).requireWork();
    JobTranslation.Submit asked = call.asked(JobTranslation.Submit.class);
    String name = asked.name();
    String id =
        JobId.stem(name) + "-" + call.request().newId(0).replace("-", "").substring(0, ID_DIGITS);
    Function<Catalog, JobRequest> request =
        seen -> {
          requireQueue(seen, cluster);
          return new JobTranslation(call, asked, seen).request(cluster);
        };
    try {
      // A transaction that read the dependencies would conflict with their progress.
      Job _ =
          ApiRequest.orEmpty(asked.dependsOn()).isEmpty()
              ? call.jobs().submitIndependent(cluster, id, request)
              : call.jobs().submit(id, request.apply(call.read()));
    } catch (EcsException refusal) {
      if (JobRows.find(Archive.including(call.read()), id).isEmpty()) {
        throw refusal;
      }
    }
    return BatchCall.object()
        .put("jobId", id)
        .put("jobName", name)
        .put("jobArn", BatchArn.JOB.of(call.realm(), id));
  }

  /** Returns the cluster that the request names as its queue. */
  static String queue(BatchCall call) {
    return Attribution.inCluster(call.name(BatchArn.JOB_QUEUE, "jobQueue"));
  }

  static void requireQueue(Catalog seen, String cluster) {
    if (seen.cluster(cluster).filter(Cluster::isActive).isEmpty()) {
      throw EcsException.client("There is no job queue %s. Name a cluster.", cluster);
    }
  }

  record Describe(@Nullable List<String> jobs) {}

  /** Leaves out the jobs that do not exist, as AWS Batch does. */
  static ObjectNode describe(BatchCall call) {
    call.rights().requireSome(ClusterRight.READ_CLUSTER);
    Catalog seen = Archive.including(call.read());
    ObjectNode answer = BatchCall.object();
    ArrayNode jobs = answer.putArray("jobs");
    List<JobId> ids =
        ApiRequest.given(call.asked(Describe.class).jobs, "jobs", Page.SIZE_MAX).stream()
            .map(text -> JobId.parse(call.realm(), text))
            .toList();
    // The archive gets one request for the jobs, and one for their tasks in each cluster.
    var _ =
        seen.view()
            .getAll(
                ids.stream()
                    .map(JobId::job)
                    .filter(name -> name.length() <= PREFETCHED_NAME_MAX)
                    .map(Job.SHELF::key)
                    .toList());
    List<BatchJob> found = ids.stream().flatMap(id -> find(call, seen, id).stream()).toList();
    Multimaps.index(found, job -> job.request().cluster())
        .asMap()
        .forEach((cluster, some) ->
            Archive.prefetch(
                seen,
                cluster,
                some.stream().flatMap(job -> job.taskIds(JobDescription.ATTEMPTS_MAX))));
    Map<String, PoolFindings> pools = new HashMap<>();
    for (BatchJob job : found) {
      PoolFindings shared =
          pools.computeIfAbsent(job.request().cluster(), name -> new PoolFindings(seen, name));
      jobs.add(JobDescription.of(job, call, shared));
    }
    return answer;
  }

  private static Optional<BatchJob> find(BatchCall call, Catalog seen, JobId id) {
    Optional<BatchJob> found =
        JobRows.find(seen, id.job()).map(state -> new BatchJob(seen, state, id.number()));
    found.ifPresent(
        job -> call.rights().require(ClusterRight.READ_CLUSTER, job.request().cluster()));
    return found.filter(job -> job.index() < job.request().count());
  }

  /** Ends a job. It spares what has an instance unless it {@code stops}. */
  static ObjectNode end(BatchCall call, boolean stops) {
    JobId id = JobId.parse(call.realm(), call.name(BatchArn.JOB, "jobId"));
    String reason = call.body().path("reason").stringValue("");
    if (reason.length() > REASON_MAX) {
      throw EcsException.client(
          "A reason has at most %d characters, not %d.", REASON_MAX, reason.length());
    }
    Jobs jobs = call.jobs();
    if (id.number() != null) {
      new JobChanges(jobs).giveUp(id.job(), id.number(), reason, stops);
    } else if (stops) {
      jobs.cancelAll(List.of(jobs.job(id.job())), reason, Jobs.Progress.NONE);
    } else {
      new JobChanges(jobs).cancelUnstarted(id.job(), reason);
    }
    return BatchCall.object();
  }
}
