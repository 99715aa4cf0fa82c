package dev.ordinal.batch.aws;

import dev.ordinal.batch.JobChanges;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.Page;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the operations that name jobs. */
final class JobCalls {
  private static final int ID_DIGITS = 12;
  private static final int REASON_MAX = 1_024;

  private JobCalls() {}

  /** A repeated request has the same ID, and finds its job. */
  static ObjectNode submit(BatchCall call) {
    String cluster = queue(call, name -> call.rights().in(name).requireWork());
    String name = call.asked(JobTranslation.Submit.class).name();
    String id =
        JobId.stem(name) + "-" + call.request().newId(0).replace("-", "").substring(0, ID_DIGITS);
    try {
      Job _ =
          call.jobs()
              .submit(id, new JobTranslation(call, call.site().store().latest()).request(cluster));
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
  static String queue(BatchCall call, Consumer<String> guard) {
    String cluster = call.name(BatchArn.JOB_QUEUE, "jobQueue");
    guard.accept(Attribution.inCluster(cluster));
    if (call.read().cluster(cluster).filter(Cluster::isActive).isEmpty()) {
      throw EcsException.client("There is no job queue %s. Name a cluster.", cluster);
    }
    return cluster;
  }

  record Describe(@Nullable List<String> jobs) {}

  /** Leaves out the jobs that do not exist, as AWS Batch does. */
  static ObjectNode describe(BatchCall call) {
    call.rights().requireSome(ClusterRight.READ_CLUSTER);
    Catalog seen = Archive.including(call.read());
    ObjectNode answer = BatchCall.object();
    ArrayNode jobs = answer.putArray("jobs");
    for (String text : ApiRequest.given(call.asked(Describe.class).jobs, "jobs", Page.SIZE_MAX)) {
      JobId id = JobId.parse(call.realm(), text);
      JobRows.find(seen, id.job())
          .ifPresent(state -> {
            call.rights().require(ClusterRight.READ_CLUSTER, state.job().request().cluster());
            if (id.number() == null || id.number() < state.job().request().count()) {
              jobs.add(JobDescription.of(new BatchJob(seen, state, id.number()), call));
            }
          });
    }
    return answer;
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
