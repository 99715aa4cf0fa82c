package dev.ordinal.batch.aws;

import dev.ordinal.batch.JobDiagnosis;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.catalog.JobDefinition;
import dev.ordinal.manager.inspect.PoolFindings;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the answer of DescribeJobs for one job. */
final class JobDescription {
  static final int ATTEMPTS_MAX = 10;

  private JobDescription() {}

  static ObjectNode of(BatchJob job, BatchCall call, PoolFindings pools) {
    JobRequest request = job.request();
    JobOptions options = request.optionsOrNone();
    ObjectNode fields =
        job.summaryWithChildren(call.realm())
            .put("jobQueue", BatchArn.JOB_QUEUE.of(call.realm(), request.cluster()))
            .put("schedulingPriority", job.state().job().shownPriority())
            .set("tags", BatchTags.json(options.tags()));
    fields.putObject("parameters");
    fields.putArray("platformCapabilities").addAll(sent(job).path("platformCapabilities").values());
    fields.putArray("attempts").addAll(attempts(job));
    ArrayNode dependsOn = fields.putArray("dependsOn");
    options
        .dependencies()
        .forEach(each ->
            dependsOn
                .addObject()
                .put("jobId", each.job())
                .put("type", each.sameIndex() ? "N_TO_N" : null));
    if (options.batch() != null) {
      fields.setAll((ObjectNode) options.batch().described().json());
    }
    if (call.rights().in(request.cluster()).hides(request.share())) {
      fields.putObject("parameters");
    }
    job.cancellation()
        .ifPresent(asked -> fields.put(asked.terminates() ? "isTerminated" : "isCancelled", true));
    if (job.state().job().isOpen() && job.state().part(job.index()).is(JobTask.State.WAITING)) {
      JobDiagnosis.whyItNeverFits(job.seen(), job.state(), pools)
          .ifPresent(why ->
              fields.put("statusReason", "MISCONFIGURATION:JOB_RESOURCE_REQUIREMENT - " + why));
    }
    ObjectNode container = fields.withObjectProperty("container");
    container
        .setAll(container(job, job.index(), call.rights()))
        .withArrayProperty("networkInterfaces");
    DefinitionTranslation.addMissingLists(container);
    if (request.gang() && job.number() != null) {
      fields.set("nodeDetails", ((ObjectNode) fields.remove("nodeProperties")).without("numNodes"));
    } else if (request.gang()) {
      fields
          .withObjectProperty("nodeProperties")
          .put("mainNode", 0)
          .putArray("nodeRangeProperties")
          .addAll(ranges(job, call.rights()));
    }
    return fields;
  }

  private static List<ObjectNode> attempts(BatchJob job) {
    List<ObjectNode> stored =
        job.attempts(ATTEMPTS_MAX).stream()
            .filter(task -> task.progress().isStopped())
            .map(job::attempt)
            .toList();
    return stored.isEmpty() ? job.recordedAttempt().stream().toList() : stored;
  }

  /** Returns the job definition as it was registered; empty for a plain task definition. */
  private static JsonNode sent(BatchJob job) {
    return job.seen()
        .definition(job.request().taskDefinition())
        .flatMap(definition -> job.seen().on(JobDefinition.SHELF, JobDefinition.row(definition)))
        .map(row -> row.sent().json())
        .orElseGet(BatchCall::object);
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
    if (definition == null
        || job.state().job().trimmed()
        || rights.in(job.request().cluster()).hides(job.request().share())
        || !rights.has(ClusterRight.READ_FAMILY, definition.family())) {
      return BatchCall.object();
    }
    ContainerDefinition main = MainContainer.of(definition);
    Task.Overrides.OfContainer own =
        job.state().job().overrides(number, definition).containerOverrides().getFirst();
    ObjectNode fields =
        DefinitionTranslation.containers(sent(job))
            .findFirst()
            .orElseGet(BatchCall::object)
            .without(List.of("command", "vcpus", "memory"))
            .setAll(DefinitionTranslation.described(main));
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
