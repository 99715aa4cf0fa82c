package dev.ordinal.batch.model;

import dev.ordinal.manager.network.GangVariables;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which variables tell a task of a gang, an array or the API of AWS Batch about its job.
 */
public final class JobVariables {
  private JobVariables() {}

  /**
   * Returns those for the next start of a task. Other jobs get none, which keeps their rows small.
   *
   * @param mainAddress that of the instance of rank 0; null if it has none
   */
  public static SortedMap<String, String> of(
      Slice slice, int number, @Nullable String mainAddress) {
    Job job = slice.job();
    JobRequest request = job.request();
    SortedMap<String, String> all = new TreeMap<>();
    if (!request.gang()
        && !request.optionsOrNone().array()
        && request.optionsOrNone().batch() == null) {
      return all;
    }
    all.put(GangVariables.COUNT, Integer.toString(request.count()));
    all.put("AWS_BATCH_JOB_ID", childId(job, number));
    all.put("AWS_BATCH_JOB_ATTEMPT", Integer.toString(slice.part(number).starts() + 1));
    all.put("AWS_BATCH_JQ_NAME", request.cluster());
    all.put("AWS_BATCH_CE_NAME", request.cluster());
    if (request.optionsOrNone().batch() != null) {
      all.put("AWS_EXECUTION_ENV", "AWS_ECS_EC2");
    }
    if (request.optionsOrNone().array()) {
      all.put("AWS_BATCH_JOB_ARRAY_INDEX", Integer.toString(number));
    } else if (request.gang()) {
      all.put("AWS_BATCH_JOB_NUM_NODES", Integer.toString(request.count()));
      all.put("AWS_BATCH_JOB_NODE_INDEX", Integer.toString(number));
      all.put("AWS_BATCH_JOB_MAIN_NODE_INDEX", "0");
    }
    if (mainAddress != null) {
      all.putAll(GangVariables.ofAddress(mainAddress, number == 0));
    }
    return all;
  }

  /** Returns the ID that the API of AWS Batch has for one task of a job. */
  public static String childId(Job job, int number) {
    if (job.request().gang()) {
      return job.name() + "#" + number;
    }
    return job.request().count() > 1 ? job.name() + ":" + number : job.name();
  }
}
