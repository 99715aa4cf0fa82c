package dev.ordinal.manager.api;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.Comparators;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.DescribedDefinition.Status;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskDefinition.RuntimePlatform;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.placement.DefinitionRules;
import dev.ordinal.manager.placement.RequiredAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The operations on task definitions. */
record DefinitionCalls(ApiContext site) {
  private static final Logger LOG = LoggerFactory.getLogger(DefinitionCalls.class);
  private static final int LENGTH_MAX = 64 << 10;
  private static final int DELETED_MAX = 10;

  record Register(
      @Nullable String family,
      @Nullable String taskRoleArn,
      @Nullable String networkMode,
      @Nullable List<ContainerDefinition> containerDefinitions,
      @Nullable List<TaskDefinition.Volume> volumes,
      @Nullable List<PlacementConstraint> placementConstraints,
      @Nullable String cpu,
      @Nullable String memory,
      @Nullable String executionRoleArn,
      @Nullable List<String> requiresCompatibilities,
      @Nullable String pidMode,
      @Nullable String ipcMode,
      @Nullable RuntimePlatform runtimePlatform,
      @Nullable Kept ephemeralStorage,
      @Nullable Boolean enableFaultInjection,
      @Nullable Kept inferenceAccelerators,
      @Nullable List<Tag> tags) {
    Stream<String> families() {
      return Stream.ofNullable(family);
    }
  }

  record One(
      JsonNode taskDefinition, @Nullable List<Tag> tags, @Nullable List<String> ordinalWarnings) {
    One(TaskDefinition definition, @Nullable List<Tag> tags) {
      this(DescribedDefinition.of(definition), tags, null);
    }
  }

  /** Registers the next revision. Numbers of deregistered revisions are not used again. */
  One register(Register asked, ApiRequest request) {
    List<ContainerDefinition> sent =
        ApiRequest.given(asked.containerDefinitions(), "containerDefinitions");
    TaskDefinition first = definition(asked, 1, sent, List.of());
    DefinitionRules.check(first);
    List<Attribute> required = required(first);
    DefinitionRights.requireUse(request.rights(), definition(asked, 1, sent, required));
    int length = ApiRequest.JSON.write(first).length();
    if (length > LENGTH_MAX) {
      throw EcsException.client(
          "A task definition has at most %d characters, this one %d.", LENGTH_MAX, length);
    }
    if (sent.stream().anyMatch(ServerChecks::isAskedBy)) {
      String use = "The label " + DockerLabels.HEALTH_CHECK;
      Versions.require(site.store().latest(), ClusterLevel.V0_10, use);
    }
    List<Tag> tags = Tags.checked(asked.tags());
    // Stored without host ports, so that no scheduler reserves one.
    List<ContainerDefinition> containers =
        first.isAwsvpc() ? sent.stream().map(ContainerDefinition::onFreeHostPorts).toList() : sent;

    TaskDefinition registered =
        site.change(draft -> {
          int revision = draft.lastRevision(first.family()) + 1;
          TaskDefinition next = definition(asked, revision, containers, required);
          draft.setLastRevision(first.family(), revision);
          draft.put(next);
          draft.setTags(ResourceName.of(next), tags);
          return next;
        });
    List<String> warnings = warnings(registered);
    warnings.forEach(each -> LOG.atWarn().addKeyValue("definition", registered.name()).log(each));
    return new One(
        DescribedDefinition.of(registered),
        tags.isEmpty() ? null : tags,
        warnings.isEmpty() ? null : warnings);
  }

  /** An older manager would run a definition for a caller without the right to use its role. */
  private List<Attribute> required(TaskDefinition definition) {
    return RequiredAttributes.of(definition).stream()
        .filter(each ->
            !each.name().equals(Capabilities.TASK_ROLE)
                || Versions.allow(site.store().latest(), ClusterLevel.V0_10))
        .toList();
  }

  private List<String> warnings(TaskDefinition definition) {
    List<String> warnings = new ArrayList<>(missingSources(definition));
    if (TaskRole.isNamed(definition.taskRoleArn()) && TaskRole.of(definition).isEmpty()) {
      warnings.add(
          "The taskRoleArn has no effect. "
              + (TaskRole.isValid(definition.taskRoleArn())
                  ? "Upgrade all managers, and register the definition again."
                  : "A role's name has 1 to 64 letters, digits and characters of +=,.@_-."));
    }
    return warnings;
  }

  /** Names the file systems for which no cluster has a source. */
  private List<String> missingSources(TaskDefinition definition) {
    return Provided.fileSystemsOf(definition)
        .filter(id ->
            site.store().latest().all(FeatureRows.CLUSTERS).stream()
                .noneMatch(each -> each.fileSystems().containsKey(id)))
        .map(ClusterFeatures::warning)
        .toList();
  }

  private TaskDefinition definition(
      Register asked,
      int revision,
      List<ContainerDefinition> containers,
      List<Attribute> required) {
    String family = ApiRequest.given(asked.family(), "family");
    return new TaskDefinition(
        site.realm().arn(Realm.Kind.TASK_DEFINITION, family + ":" + revision),
        family,
        revision,
        TaskDefinition.Status.ACTIVE,
        asked.taskRoleArn(),
        asked.networkMode(),
        containers,
        ApiRequest.orEmpty(asked.volumes()),
        ApiRequest.orEmpty(asked.placementConstraints()),
        required,
        asked.cpu(),
        asked.memory(),
        asked.executionRoleArn(),
        asked.requiresCompatibilities(),
        Strings.emptyToNull(asked.pidMode()),
        Strings.emptyToNull(asked.ipcMode()),
        asked.runtimePlatform(),
        asked.ephemeralStorage(),
        asked.enableFaultInjection(),
        asked.inferenceAccelerators(),
        site.now(),
        null,
        null);
  }

  record Named(@Nullable String taskDefinition, @Nullable List<String> include) {
    Stream<String> families() {
      return Stream.of(DefinitionRights.family(ApiRequest.given(taskDefinition, "taskDefinition")));
    }
  }

  private enum Included {
    TAGS
  }

  One describe(Named asked, ApiRequest request) {
    String name = ApiRequest.given(asked.taskDefinition(), "taskDefinition");
    List<Included> included =
        ApiRequest.orEmpty(asked.include()).stream()
            .map(each -> ApiRequest.constant(Included.class, each, Included.TAGS))
            .toList();
    Catalog catalog = site.read(request);
    TaskDefinition found = catalog.definition(name).orElseThrow(DefinitionCalls::notFound);
    return new One(found, included.isEmpty() ? List.of() : catalog.tags(ResourceName.of(found)));
  }

  One deregister(Named asked, ApiRequest request) {
    String name = ApiRequest.given(asked.taskDefinition(), "taskDefinition");
    if (!hasRevision(name)) {
      throw EcsException.client("Revision is missing.");
    }
    TaskDefinition deregistered =
        site.change(draft -> {
          TaskDefinition unused =
              draft
                  .definition(name)
                  .orElseThrow(DefinitionCalls::notFound)
                  .deregistered(site.now());
          draft.put(unused);
          return unused;
        });
    return new One(deregistered, null);
  }

  private static boolean hasRevision(String name) {
    return Realm.name(Realm.Kind.TASK_DEFINITION, name).contains(":");
  }

  record Delete(@Nullable List<String> taskDefinitions) {
    Stream<String> families() {
      return ApiRequest.orEmpty(taskDefinitions).stream().map(DefinitionRights::family);
    }
  }

  record Deleted(List<JsonNode> taskDefinitions, List<Failure> failures) {}

  /** Marks inactive revisions. A manager removes each one later, when nothing uses it. */
  Deleted delete(Delete asked, ApiRequest request) {
    List<String> names = ApiRequest.given(asked.taskDefinitions(), "taskDefinitions", DELETED_MAX);
    return site.change(draft -> {
      Deleted deleted = new Deleted(new ArrayList<>(), new ArrayList<>());
      for (String name : names) {
        TaskDefinition found = draft.definition(name).orElse(null);
        if (!hasRevision(name)) {
          deleted.failures().add(new Failure(name, "Revision is missing."));
        } else if (found == null) {
          deleted.failures().add(new Failure(name, Failure.MISSING));
        } else if (found.isActive()) {
          String reason = "The task definition is ACTIVE. Deregister it first.";
          deleted.failures().add(new Failure(found.taskDefinitionArn(), reason));
        } else {
          TaskDefinition marked = found.toDelete(site.now());
          draft.put(marked);
          deleted.taskDefinitions().add(DescribedDefinition.of(marked));
        }
      }
      return deleted;
    });
  }

  private static EcsException notFound() {
    return EcsException.client("Unable to describe task definition.");
  }

  record Listing(
      @Nullable String familyPrefix,
      @Nullable String status,
      @Nullable String sort,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {}

  record Arns(List<String> taskDefinitionArns, @Nullable String nextToken) {}

  /**
   * Here {@code familyPrefix} is a whole name, as in ECS; where families are listed it is a prefix.
   */
  Arns list(Listing asked, ApiRequest request) {
    Status status = ApiRequest.constant(Status.class, asked.status(), Status.ACTIVE);
    boolean descending = ApiRequest.constant(Sort.class, asked.sort(), Sort.ASC) == Sort.DESC;
    Catalog catalog = site.read(request);
    Stream<String> families =
        asked.familyPrefix() == null
            ? familiesToList(catalog, asked, descending)
            : Stream.of(asked.familyPrefix());
    Stream<TaskDefinition> listed =
        families
            .filter(family -> request.rights().has(ClusterRight.READ_FAMILY, family))
            .map(catalog::definitions)
            .flatMap(revisions -> (descending ? revisions.reversed() : revisions).stream())
            .filter(each -> Status.of(each) == status);
    Page<TaskDefinition> page = Page.of(listed, DefinitionCalls::sortKey, descending, asked);
    return new Arns(
        page.items().stream().map(TaskDefinition::taskDefinitionArn).toList(), page.nextToken());
  }

  /** The families from the one in which the last page ended. */
  private static Stream<String> familiesToList(Catalog catalog, Listing asked, boolean descending) {
    String last = Splitter.on(' ').splitToList(asked.after()).getFirst();
    if (!descending) {
      return catalog.familiesFrom(last);
    }
    return catalog
        .families()
        .takeWhile(family -> last.isEmpty() || family.compareTo(last) <= 0)
        .toList()
        .reversed()
        .stream();
  }

  private static String sortKey(TaskDefinition definition) {
    return "%s %010d".formatted(definition.family(), definition.revision());
  }

  private enum Sort {
    ASC,
    DESC
  }

  private enum FamilyStatus {
    ACTIVE,
    INACTIVE,
    ALL
  }

  record Families(List<String> families, @Nullable String nextToken) {}

  /** Lists families. A family is active while one of its revisions is. */
  Families listFamilies(Listing asked, ApiRequest request) {
    FamilyStatus status = ApiRequest.constant(FamilyStatus.class, asked.status(), FamilyStatus.ALL);
    String prefix = asked.familyPrefix() == null ? "" : asked.familyPrefix();
    Catalog catalog = site.read(request);
    Stream<String> listed =
        catalog
            .familiesFrom(Comparators.max(prefix, asked.after()))
            .takeWhile(family -> family.startsWith(prefix))
            .filter(family -> request.rights().has(ClusterRight.READ_FAMILY, family))
            .filter(family -> isWanted(catalog, family, status));
    Page<String> page = Page.of(listed, family -> family, false, asked);
    return new Families(page.items(), page.nextToken());
  }

  private static boolean isWanted(Catalog catalog, String family, FamilyStatus status) {
    List<TaskDefinition> revisions = catalog.definitions(family);
    boolean active = revisions.stream().anyMatch(TaskDefinition::isActive);
    return switch (status) {
      case ALL -> !revisions.isEmpty();
      case ACTIVE -> active;
      case INACTIVE -> !active && !revisions.isEmpty();
    };
  }
}
