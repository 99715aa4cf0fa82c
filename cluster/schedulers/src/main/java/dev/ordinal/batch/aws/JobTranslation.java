package dev.ordinal.batch.aws;

import dev.ordinal.batch.model.BatchDetails;
import dev.ordinal.batch.model.BatchDetailsBuilder;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobOptionsBuilder;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettingsBuilder;
import dev.ordinal.engine.work.WorkOptions;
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
import dev.ordinal.manager.model.WorkOption;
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
  private final boolean allowsCommands;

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

  record DependsOn(@Nullable String jobId, @Nullable String type) {
    /** The dependency of each task of an array on the one before. */
    static final DependsOn OWN_TASKS = new DependsOn(null, "SEQUENTIAL");
  }

  JobTranslation(BatchCall call, Submit asked, Catalog seen) {
    this.call = call;
    this.asked = asked;
    String name = call.name(BatchArn.JOB_DEFINITION, "jobDefinition");
    call.rights().require(ClusterRight.READ_FAMILY, DefinitionRights.family(name));
    this.definition =
        JobDefinitionCalls.newestActive(seen, name)
            .orElseThrow(() -> EcsException.client("There is no active job definition %s.", name));
    ObjectNode sent = JobDefinitionCalls.sent(seen, definition);
    this.defined = BatchCall.bind(sent, DefinitionTranslation.Defined.class);
    this.allowsCommands =
        DefinitionTranslation.containers(sent).anyMatch(DefinitionTranslation::allowsCommands);
    this.terms = call.asked(JobTerms.class).or(BatchCall.bind(sent, JobTerms.class));
    this.tags =
        Tags.with(
            Boolean.TRUE.equals(terms.propagateTags())
                ? seen.tags(ResourceName.of(definition))
                : List.of(),
            BatchTags.asked(call));
    BatchTags.refuseOwn(
        tags.stream()
            .map(Tag::key)
            .filter(
                key -> !key.equals(Entitlement.PRECEDENCE_TAG) && WorkOption.ofTag(key).isEmpty()));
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
    return JobRequest.builder(cluster, definition.taskDefinitionArn())
        .command(command.equals(container.command()) ? List.of() : command)
        .count(isGang ? ranks.size() : Objects.requireNonNullElse(arraySize, 1))
        .gang(isGang)
        .share(share(Objects.requireNonNullElse(asked.shareIdentifier, Entitlement.DEFAULT_SHARE)))
        .precedence(Entitlement.OF_JOB.with(tags).precedence())
        .retries(terms.retries())
        .settings(
            TaskSettingsBuilder.builder()
                .cpu(size.cpu())
                .memory(size.memory())
                .gpus(size.gpus())
                .environment(asked.containerOverrides.variables())
                .build())
        .options(options(arraySize != null, ranks))
        .build()
        .with(workOptions());
  }

  /** Returns the share of an identifier, which may end with an asterisk. */
  static String share(String identifier) {
    return identifier.replaceFirst("\\*$", "");
  }

  private JobOptions options(boolean isArray, List<ContainerSettings> ranks) {
    List<DependsOn> dependsOn = ApiRequest.orEmpty(asked.dependsOn);
    if (!isArray && dependsOn.contains(DependsOn.OWN_TASKS)) {
      throw EcsException.client("A SEQUENTIAL dependency needs arrayProperties, or a jobId.");
    }
    ObjectNode described = BatchCall.MAPPER.valueToTree(terms);
    described.set("dependsOn", BatchCall.MAPPER.valueToTree(dependsOn));
    return JobOptionsBuilder.builder()
        .array(isArray)
        .sequential(dependsOn.contains(DependsOn.OWN_TASKS))
        .dependencies(
            dependsOn.stream()
                .filter(each -> !each.equals(DependsOn.OWN_TASKS))
                .map(this::dependency)
                .toList())
        .retryRules(terms.rules())
        .tags(tags)
        .batch(
            BatchDetailsBuilder.builder()
                .name(asked.name())
                .nodes(ranges(ranks))
                .propagatesTags(Boolean.TRUE.equals(terms.propagateTags()))
                .described(new Kept(described))
                .amazonRules(true)
                .priorityInShare(Objects.requireNonNullElse(terms.schedulingPriority(), 0))
                .build())
        .build();
  }

  /** Returns the options that the fields of AWS Batch set. A tag overrides them. */
  private WorkOptions workOptions() {
    WorkOptions ofFields =
        WorkOptions.NONE
            .with(terms.limits())
            .with(WorkOption.ENABLE_EXECUTE_COMMAND, allowsCommands);
    return WorkOptions.of(Tags.merged(ofFields.taskTags(), tags));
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
    if (other.type != null && !List.of("N_TO_N", "SEQUENTIAL").contains(other.type)) {
      throw EcsException.client(
          "A dependency has no type, N_TO_N or SEQUENTIAL, not %s.", other.type);
    }
    JobId id = JobId.parse(call.realm(), ApiRequest.given(other.jobId, "dependsOn.jobId"));
    if (id.number() != null) {
      throw EcsException.client(
          "A job cannot depend on %s alone. Name the whole job.", other.jobId);
    }
    return new Dependency(id.job(), "N_TO_N".equals(other.type));
  }
}
