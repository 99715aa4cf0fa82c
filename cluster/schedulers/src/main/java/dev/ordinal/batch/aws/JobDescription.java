package dev.ordinal.batch.aws;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.MainContainer;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the answer of DescribeJobs for one job. */
final class JobDescription {
  private static final int ATTEMPTS_MAX = 10;

  private JobDescription() {}

  static ObjectNode of(BatchJob job, BatchCall call) {
    JobRequest request = job.request();
    JobOptions options = request.optionsOrNone();
    ObjectNode fields =
        job.summary(call.realm())
            .put("jobQueue", BatchArn.JOB_QUEUE.of(call.realm(), request.cluster()))
            .put("schedulingPriority", request.priority())
            .set("tags", BatchTags.json(options.tags()));
    if (options.batch() != null) {
      fields.setAll((ObjectNode) options.batch().described().json());
    }
    fields
        .putArray("dependsOn")
        .addAll(
            options.dependencies().stream()
                .map(each ->
                    BatchCall.object()
                        .put("jobId", each.job())
                        .put("type", each.sameIndex() ? "N_TO_N" : null))
                .toList());
    fields
        .putArray("attempts")
        .addAll(
            job.attempts(ATTEMPTS_MAX).stream()
                .filter(task -> task.progress().isStopped())
                .map(job::attempt)
                .toList());
    fields.withObjectProperty("container").setAll(container(job, job.index(), call.rights()));
    if (job.isArrayParent()) {
      fields.withObjectProperty("arrayProperties").set("statusSummary", statusSummary(job));
    } else if (request.gang() && job.number() != null) {
      fields.set("nodeDetails", fields.remove("nodeProperties"));
    } else if (request.gang()) {
      fields
          .withObjectProperty("nodeProperties")
          .put("mainNode", 0)
          .putArray("nodeRangeProperties")
          .addAll(ranges(job, call.rights()));
    }
    return fields;
  }

  private static ObjectNode statusSummary(BatchJob array) {
    Multiset<BatchJob.Status> counts = EnumMultiset.create(BatchJob.Status.class);
    array.children().map(BatchJob::status).forEach(counts::add);
    ObjectNode summary = BatchCall.object();
    Stream.of(BatchJob.Status.values())
        .forEach(status -> summary.put(status.name(), counts.count(status)));
    return summary;
  }

  private static List<ObjectNode> ranges(BatchJob job, Rights rights) {
    return Optional.ofNullable(job.request().optionsOrNone().batch()).stream()
        .flatMap(details -> details.nodes().stream())
        .map(range ->
            BatchCall.object()
                .put("targetNodes", range.from() + ":" + range.through())
                .set("container", container(job, range.from(), rights)))
        .toList();
  }

  /**
   * Returns what a task runs. That tells about its definition, so the caller must be allowed to
   * read it.
   */
  private static ObjectNode container(BatchJob job, int number, Rights rights) {
    TaskDefinition definition = job.seen().definition(job.request().taskDefinition()).orElse(null);
    if (definition == null || !rights.has(ClusterRight.READ_FAMILY, definition.family())) {
      return BatchCall.object();
    }
    ContainerDefinition main = MainContainer.of(definition);
    Task.Overrides.OfContainer own =
        job.state().job().overrides(number, definition).containerOverrides().getFirst();
    ObjectNode fields = DefinitionTranslation.described(main);
    if (own.command() != null) {
      own.command().forEach(fields.putArray("command")::add);
    }
    Map<String, KeyValuePair> variables = new LinkedHashMap<>();
    Stream.concat(
            ApiRequest.orEmpty(main.environment()).stream(),
            ApiRequest.orEmpty(own.environment()).stream())
        .forEach(each -> variables.put(each.name(), each));
    fields.set("environment", BatchCall.MAPPER.valueToTree(variables.values()));
    ArrayNode amounts = fields.putArray("resourceRequirements");
    BigDecimal cores =
        BigDecimal.valueOf(own.cpu() == null ? main.cpu() : own.cpu())
            .divide(BigDecimal.valueOf(ContainerSettings.UNITS_A_CORE));
    amounts.addObject().put("type", "VCPU").put("value", cores.toPlainString());
    amounts
        .addObject()
        .put("type", "MEMORY")
        .put("value", Long.toString(own.memory() == null ? main.reservedMemory() : own.memory()));
    ApiRequest.orEmpty(
            own.resourceRequirements() == null
                ? main.resourceRequirements()
                : own.resourceRequirements())
        .stream()
        .filter(each -> "GPU".equals(each.type()))
        .forEach(each -> amounts.addObject().put("type", "GPU").put("value", each.value()));
    return fields;
  }
}
