package dev.ordinal.batch.aws;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.api.Page;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.JobDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Serves the operations on job definitions. */
final class JobDefinitionCalls {
  private JobDefinitionCalls() {}

  /** A manager that ends between the two transactions leaves only an unused task definition. */
  static ObjectNode register(BatchCall call) {
    ObjectNode task = DefinitionTranslation.of(call.body());
    ObjectNode sent = call.body().deepCopy().without("tags");
    JobDefinition row = new JobDefinition(new Kept(sent));
    JobDefinition.SHELF.checkStorable("new", row);
    List<Tag> tags = BatchTags.asked(call);
    BatchTags.refuseOwn(tags.stream().map(Tag::key));
    String arn =
        call.forward("RegisterTaskDefinition", task.set("tags", BatchCall.MAPPER.valueToTree(tags)))
            .at("/taskDefinition/taskDefinitionArn")
            .asString();
    return call.site()
        .change(draft -> {
          TaskDefinition definition = draft.usableDefinition(arn);
          draft.put(JobDefinition.SHELF, JobDefinition.row(definition), row);
          return named(call, definition);
        });
  }

  private static ObjectNode named(BatchCall call, TaskDefinition definition) {
    return BatchCall.object()
        .put("jobDefinitionName", definition.family())
        .put("jobDefinitionArn", BatchArn.JOB_DEFINITION.of(call.realm(), definition.name()))
        .put("revision", definition.revision());
  }

  static ObjectNode deregister(BatchCall call) {
    String name = call.name(BatchArn.JOB_DEFINITION, "jobDefinition");
    call.rights().require(ClusterRight.WRITE_FAMILY, DefinitionRights.family(name));
    if (revisions(call.read(), name).findAny().isEmpty()) {
      throw EcsException.client("There is no job definition %s.", name);
    }
    var _ =
        call.forward("DeregisterTaskDefinition", BatchCall.object().put("taskDefinition", name));
    return BatchCall.object();
  }

  /** Returns the job definitions with a name, or the one with a name and a revision. */
  static Stream<TaskDefinition> revisions(Catalog seen, String name) {
    return candidates(seen, name).stream().filter(each -> isOfJobs(seen, each));
  }

  static Optional<TaskDefinition> newestActive(Catalog seen, String name) {
    return candidates(seen, name).reversed().stream()
        .filter(each -> each.isActive() && isOfJobs(seen, each))
        .findFirst();
  }

  private static List<TaskDefinition> candidates(Catalog seen, String name) {
    return name.contains(":") ? seen.definition(name).stream().toList() : seen.definitions(name);
  }

  private static boolean isOfJobs(Catalog seen, TaskDefinition definition) {
    return seen.on(JobDefinition.SHELF, JobDefinition.row(definition)).isPresent();
  }

  static ObjectNode sent(Catalog seen, TaskDefinition definition) {
    return (ObjectNode)
        seen.on(JobDefinition.SHELF, JobDefinition.row(definition)).orElseThrow().sent().json();
  }

  enum Status {
    ACTIVE,
    INACTIVE
  }

  record Describe(
      @Nullable List<String> jobDefinitions,
      @Nullable String jobDefinitionName,
      @Nullable Status status) {}

  static ObjectNode describe(BatchCall call) {
    call.rights().requireSome(ClusterRight.READ_FAMILY);
    Describe asked = call.asked(Describe.class);
    List<String> names =
        Stream.concat(
                ApiRequest.orEmpty(asked.jobDefinitions).stream(),
                Stream.ofNullable(asked.jobDefinitionName))
            .map(text -> BatchArn.JOB_DEFINITION.nameIn(call.realm(), text))
            .distinct()
            .toList();
    names.forEach(
        name -> call.rights().require(ClusterRight.READ_FAMILY, DefinitionRights.family(name)));
    Catalog seen = call.read();
    Stream<TaskDefinition> all =
        names.isEmpty()
            ? seen.familiesFrom(call.paging().after().split(" ", 2)[0])
                .filter(family -> call.rights().has(ClusterRight.READ_FAMILY, family))
                .flatMap(family -> revisions(seen, family).toList().reversed().stream())
            : names.stream()
                .flatMap(name -> revisions(seen, name))
                .distinct()
                .sorted(Comparator.comparing(JobDefinitionCalls::newestFirst));
    Page<TaskDefinition> page =
        Page.of(
            all.filter(each -> asked.status == null || asked.status == status(each)),
            JobDefinitionCalls::newestFirst,
            false,
            call.paging());
    return BatchCall.listed(
        "jobDefinitions",
        page,
        each ->
            completed(sent(seen, each))
                .setAll(named(call, each))
                .put("status", status(each).name())
                .put("containerOrchestrationType", "ECS")
                .set("tags", BatchTags.json(seen.tags(ResourceName.of(each)))));
  }

  /** Adds what Amazon always sends. */
  private static ObjectNode completed(ObjectNode sent) {
    sent.withObjectProperty("parameters");
    DefinitionTranslation.containers(sent).forEach(DefinitionTranslation::addMissingLists);
    return sent;
  }

  private static String newestFirst(TaskDefinition definition) {
    return "%s %010d".formatted(definition.family(), Integer.MAX_VALUE - definition.revision());
  }

  private static Status status(TaskDefinition definition) {
    return definition.isActive() ? Status.ACTIVE : Status.INACTIVE;
  }
}
