package dev.ordinal.batch.aws;

import dev.ordinal.batch.JobChanges;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.WorkOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the operations on tags. A job has its own, and the others have those of their resource in
 * ECS.
 */
final class BatchTags {
  private BatchTags() {}

  record Asked(@Nullable Map<String, String> tags, @Nullable List<String> tagKeys) {}

  static List<Tag> asked(BatchCall call) {
    return Tags.checked(
        Optional.ofNullable(call.asked(Asked.class).tags).stream()
            .flatMap(tags -> tags.entrySet().stream())
            .map(each -> new Tag(each.getKey(), each.getValue()))
            .toList());
  }

  static ObjectNode json(List<Tag> tags) {
    ObjectNode all = BatchCall.object();
    tags.forEach(tag -> all.put(tag.key(), tag.value()));
    return all;
  }

  static void refuseOwn(Stream<String> keys) {
    Optional<String> own = keys.filter(key -> key.startsWith(JobOptions.OWN_TAGS)).findAny();
    if (own.isPresent()) {
      throw EcsException.client(
          "The tag %s would have no effect here. Only SubmitJob reads such tags: %s, %s.",
          own.get(), Entitlement.PRECEDENCE_TAG, WorkOption.names(WorkOption::tag));
    }
  }

  static ObjectNode tag(BatchCall call) {
    List<Tag> tags = asked(call);
    refuseOwn(tags.stream().map(Tag::key));
    inEcs(call)
        .ifPresentOrElse(
            resource ->
                call.forward(
                    "TagResource", resource.set("tags", BatchCall.MAPPER.valueToTree(tags))),
            () -> new JobChanges(call.jobs()).tag(job(call), present -> Tags.with(present, tags)));
    return BatchCall.object();
  }

  static ObjectNode untag(BatchCall call) {
    List<String> keys = ApiRequest.given(call.asked(Asked.class).tagKeys, "tagKeys");
    refuseOwn(keys.stream());
    inEcs(call)
        .ifPresentOrElse(
            resource ->
                call.forward("UntagResource", resource.set("tagKeys", call.body().get("tagKeys"))),
            () ->
                new JobChanges(call.jobs()).tag(job(call), present -> Tags.without(present, keys)));
    return BatchCall.object();
  }

  static ObjectNode list(BatchCall call) {
    List<Tag> tags =
        inEcs(call)
            .map(resource -> call.forward("ListTagsForResource", resource).get("tags"))
            .map(found -> List.of(BatchCall.bind(found, Tag[].class)))
            .orElseGet(() -> call.jobs().job(job(call)).job().request().optionsOrNone().tags());
    return BatchCall.object().set("tags", json(tags));
  }

  private static String job(BatchCall call) {
    return call.name(BatchArn.JOB, "resourceArn");
  }

  /** Returns a request that names the resource in ECS; empty for a job. */
  private static Optional<ObjectNode> inEcs(BatchCall call) {
    BatchArn kind = BatchArn.kind(call.body().path("resourceArn").asString(""));
    String arn =
        call.realm()
            .arn(
                kind == BatchArn.JOB_DEFINITION ? Realm.Kind.TASK_DEFINITION : Realm.Kind.CLUSTER,
                call.name(kind, "resourceArn"));
    return kind == BatchArn.JOB
        ? Optional.empty()
        : Optional.of(BatchCall.object().put("resourceArn", arn));
  }
}
