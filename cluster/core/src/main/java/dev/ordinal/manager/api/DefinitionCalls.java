package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.DefinitionRules;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on task definitions. */
record DefinitionCalls(ApiContext site) {
  private static final int LENGTH_MAX = 32 << 10;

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
      @Nullable List<String> requiresCompatibilities) {}

  record One(TaskDefinition taskDefinition) {}

  /** Registers the next revision. Numbers of deregistered revisions are not used again. */
  One register(Register asked, ApiRequest request) {
    TaskDefinition first = definition(asked, 1);
    DefinitionRules.check(first);
    int length = ApiRequest.JSON.write(first).length();
    if (length > LENGTH_MAX) {
      throw EcsException.client(
          "A task definition has at most %d characters, this one %d.", LENGTH_MAX, length);
    }
    return new One(
        site.change(draft -> {
          int revision = draft.lastRevision(first.family()) + 1;
          TaskDefinition registered = definition(asked, revision);
          draft.setLastRevision(first.family(), revision);
          draft.put(registered);
          return registered;
        }));
  }

  private TaskDefinition definition(Register asked, int revision) {
    String family = ApiRequest.given(asked.family(), "family");
    List<ContainerDefinition> containers =
        ApiRequest.given(asked.containerDefinitions(), "containerDefinitions");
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
        DefinitionRules.requiredAttributes(containers),
        asked.cpu(),
        asked.memory(),
        asked.executionRoleArn(),
        asked.requiresCompatibilities());
  }

  record Named(@Nullable String taskDefinition) {}

  One describe(Named asked, ApiRequest request) {
    String name = ApiRequest.given(asked.taskDefinition(), "taskDefinition");
    return new One(site.read(request).definition(name).orElseThrow(DefinitionCalls::notFound));
  }

  One deregister(Named asked, ApiRequest request) {
    String name = ApiRequest.given(asked.taskDefinition(), "taskDefinition");
    if (!Realm.name(Realm.Kind.TASK_DEFINITION, name).contains(":")) {
      throw EcsException.client("Revision is missing.");
    }
    return new One(
        site.change(draft -> {
          TaskDefinition unused =
              draft
                  .definition(name)
                  .orElseThrow(DefinitionCalls::notFound)
                  .with(TaskDefinition.Status.INACTIVE);
          draft.put(unused);
          return unused;
        }));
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
    TaskDefinition.Status status =
        ApiRequest.constant(
            TaskDefinition.Status.class, asked.status(), TaskDefinition.Status.ACTIVE);
    boolean descending = ApiRequest.constant(Sort.class, asked.sort(), Sort.ASC) == Sort.DESC;
    Catalog catalog = site.read(request);
    Stream<TaskDefinition> all =
        asked.familyPrefix() == null
            ? catalog.definitions()
            : catalog.definitions(asked.familyPrefix()).stream();
    Comparator<TaskDefinition> order = Comparator.comparing(DefinitionCalls::sortKey);
    Stream<TaskDefinition> listed =
        all.filter(each -> each.status() == status).sorted(descending ? order.reversed() : order);
    Page<TaskDefinition> page = Page.of(listed, DefinitionCalls::sortKey, descending, asked);
    return new Arns(
        page.items().stream().map(TaskDefinition::taskDefinitionArn).toList(), page.nextToken());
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
            .families()
            .filter(family -> family.startsWith(prefix))
            .filter(family -> isWanted(catalog, family, status));
    Page<String> page = Page.of(listed, family -> family, false, asked);
    return new Families(page.items(), page.nextToken());
  }

  private static boolean isWanted(Catalog catalog, String family, FamilyStatus status) {
    boolean active = catalog.definitions(family).stream().anyMatch(TaskDefinition::isActive);
    return switch (status) {
      case ALL -> true;
      case ACTIVE -> active;
      case INACTIVE -> !active;
    };
  }
}
