package dev.ordinal.batch.aws;

import com.google.common.collect.Streams;
import dev.ordinal.batch.model.BatchDetails;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.TaskSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Translates the request of SubmitJob to that of the queue. */
final class JobTranslation {
  private final BatchCall call;
  private final Submit asked;
  private final TaskDefinition definition;
  private final DefinitionTranslation.Defined defined;
  private final JobTerms terms;
  private final List<Tag> tags;

  record Submit(
      @Nullable String jobName,
      @Nullable String shareIdentifier,
      @Nullable ArraySize arrayProperties,
      @Nullable List<DependsOn> dependsOn,
      ContainerSettings containerOverrides,
      NodeSettings nodeOverrides) {
    Submit {
      containerOverrides = Objects.requireNonNullElse(containerOverrides, ContainerSettings.NONE);
      nodeOverrides = Objects.requireNonNullElse(nodeOverrides, NodeSettings.NONE);
    }

    String name() {
      return ApiRequest.name("job", ApiRequest.given(jobName, "jobName"));
    }
  }

  record ArraySize(@Nullable Integer size) {}

  record DependsOn(@Nullable String jobId, @Nullable String type) {}

  JobTranslation(BatchCall call, Catalog seen) {
    this.call = call;
    this.asked = call.asked(Submit.class);
    String name = call.name(BatchArn.JOB_DEFINITION, "jobDefinition");
    call.rights().require(ClusterRight.READ_FAMILY, DefinitionRights.family(name));
    this.definition =
        Streams.findLast(JobDefinitionCalls.revisions(seen, name).filter(TaskDefinition::isActive))
            .orElseThrow(() -> EcsException.client("There is no active job definition %s.", name));
    ObjectNode sent = JobDefinitionCalls.sent(seen, definition);
    this.defined = BatchCall.bind(sent, DefinitionTranslation.Defined.class);
    this.terms = call.asked(JobTerms.class).or(BatchCall.bind(sent, JobTerms.class));
    this.tags =
        Tags.with(
            Boolean.TRUE.equals(terms.propagateTags())
                ? seen.tags(ResourceName.of(definition))
                : List.of(),
            BatchTags.asked(call));
    BatchTags.refuseOwn(
        tags.stream().map(Tag::key).filter(key -> !key.equals(Entitlement.PRECEDENCE_TAG)));
  }

  JobRequest request(String cluster) {
    List<ContainerSettings> ranks = ranks();
    boolean isGang = !ranks.isEmpty();
    ContainerSettings container =
        Objects.requireNonNullElse(defined.containerProperties(), ContainerSettings.NONE);
    List<String> command = container.then(asked.containerOverrides).commandWith(terms.parameters());
    TaskSize size = (isGang ? ranks.getFirst() : asked.containerOverrides).size();
    Integer arraySize = asked.arrayProperties == null ? null : asked.arrayProperties.size;
    if (arraySize != null && arraySize < 2) {
      throw EcsException.client("An array has a size of 2 or more, not %d.", arraySize);
    }
    BatchDetails details =
        new BatchDetails(
            asked.name(),
            ranges(ranks),
            Boolean.TRUE.equals(terms.propagateTags()),
            new Kept(BatchCall.MAPPER.valueToTree(terms)),
            false,
            0);
    return new JobRequest(
        cluster,
        definition.taskDefinitionArn(),
        command.equals(container.command()) ? List.of() : command,
        isGang ? ranks.size() : Objects.requireNonNullElse(arraySize, 1),
        isGang,
        Objects.requireNonNullElse(terms.schedulingPriority(), 0),
        Objects.requireNonNullElse(asked.shareIdentifier, Entitlement.DEFAULT_SHARE),
        terms.retries(),
        0,
        new TaskSettings(
            size.cpu(),
            size.memory(),
            size.gpus(),
            null,
            null,
            asked.containerOverrides.variables()),
        Entitlement.OF_JOB.with(tags).precedence(),
        terms.limits(),
        new JobOptions(
            arraySize != null,
            false,
            ApiRequest.orEmpty(asked.dependsOn).stream().map(this::dependency).toList(),
            terms.rules(),
            tags,
            details));
  }

  /** Returns the settings of each node; none unless the job is a gang. */
  private List<ContainerSettings> ranks() {
    NodeSettings nodes = defined.nodeProperties();
    if (nodes == null
        ? !asked.nodeOverrides.equals(NodeSettings.NONE)
        : !asked.containerOverrides.equals(ContainerSettings.NONE)) {
      throw EcsException.client(
          "%s has the type %s, so it takes only %s.",
          definition.name(),
          defined.type(),
          nodes == null ? "containerOverrides" : "nodeOverrides");
    }
    return nodes == null ? List.of() : nodes.ranks(asked.nodeOverrides);
  }

  /** Joins equal neighbours, which keeps the job's row small. */
  private List<BatchDetails.Nodes> ranges(List<ContainerSettings> ranks) {
    List<BatchDetails.Nodes> ranges = new ArrayList<>();
    for (int rank = 0; rank < ranks.size(); rank++) {
      ContainerSettings own = ranks.get(rank);
      int from = rank > 0 && own.equals(ranks.get(rank - 1)) ? ranges.removeLast().from() : rank;
      ranges.add(
          new BatchDetails.Nodes(from, rank, own.commandWith(terms.parameters()), own.variables()));
    }
    return ranges;
  }

  private Dependency dependency(DependsOn other) {
    if (other.type != null && !other.type.equals("N_TO_N")) {
      throw EcsException.client(
          "A dependency has no type or N_TO_N, not %s. Use a chain of single jobs.", other.type);
    }
    JobId id = JobId.parse(call.realm(), ApiRequest.given(other.jobId, "dependsOn.jobId"));
    if (id.number() != null) {
      throw EcsException.client(
          "A job cannot depend on %s alone. Name the whole job.", other.jobId);
    }
    return new Dependency(id.job(), other.type != null);
  }
}
