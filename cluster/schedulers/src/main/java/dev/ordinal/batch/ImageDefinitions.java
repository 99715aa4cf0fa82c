package dev.ordinal.batch;

import com.google.common.hash.Hashing;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.DefinitionRules;
import dev.ordinal.manager.placement.ImageRules;
import dev.ordinal.manager.placement.RequiredAttributes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Derives the task definition of a job that names only an image. */
public final class ImageDefinitions {
  /** A request has this and the image in the place of its definition. No family has the sign. */
  private static final String MARK = "image=";

  /** A job that names no size gets these. */
  public static final int CPU = 256;

  public static final int MEMORY = 512;

  private ImageDefinitions() {}

  /** Returns what stands for the definition in a request. */
  static String reference(String image) {
    return MARK + image;
  }

  static boolean isNamedBy(JobRequest request) {
    return request.taskDefinition().startsWith(MARK);
  }

  /**
   * Returns the stored revision, or else the one to register. A gang gets the network of its host.
   */
  static TaskDefinition of(Catalog seen, JobRequest request) {
    String image = request.taskDefinition().substring(MARK.length());
    String family =
        ImageRules.JOB_FAMILY
            + Hashing.sha256()
                .hashString(image, StandardCharsets.UTF_8)
                .toString()
                .substring(0, ImageRules.HASH_DIGITS)
            + (request.gang() ? "-gang" : "");
    TaskDefinition next = next(seen, request, family, image);
    return seen.definition(family)
        .filter(stored -> content(stored).equals(content(next)))
        .orElse(next);
  }

  /** All clusters share the family, so a revision that somebody has edited must not be used. */
  private static JsonNode content(TaskDefinition definition) {
    return Times.MILLIS
        .mapper()
        .<ObjectNode>valueToTree(definition)
        .without(List.of("taskDefinitionArn", "revision", "registeredAt"));
  }

  private static TaskDefinition next(
      Catalog seen, JobRequest request, String family, String image) {
    JsonMapper mapper = Times.MILLIS.mapper();
    Realm realm =
        Realm.of(seen.cluster(request.cluster()).orElseThrow().clusterArn()).orElseThrow();
    int revision = seen.lastRevision(family) + 1;
    ObjectNode fields =
        mapper
            .createObjectNode()
            .put(
                "taskDefinitionArn", realm.arn(Realm.Kind.TASK_DEFINITION, family + ":" + revision))
            .put("family", family)
            .put("revision", revision)
            .put("status", "ACTIVE")
            .put("networkMode", request.gang() ? "host" : null)
            .put("registeredAt", seen.documents().now().millis());
    fields
        .putArray("containerDefinitions")
        .addObject()
        .put("name", "main")
        .put("image", image)
        .put("cpu", CPU)
        .put("memory", MEMORY);
    TaskDefinition plain = mapper.treeToValue(fields, TaskDefinition.class);
    DefinitionRules.check(plain);
    fields.set("requiresAttributes", mapper.valueToTree(RequiredAttributes.of(plain)));
    return mapper.treeToValue(fields, TaskDefinition.class);
  }

  /** Registers a revision, unless another submission has just done so. */
  static TaskDefinition register(Draft draft, TaskDefinition next) {
    if (draft.lastRevision(next.family()) < next.revision()) {
      draft.setLastRevision(next.family(), next.revision());
      draft.put(next);
    } else if (!content(draft.usableDefinition(next.name())).equals(content(next))) {
      throw EcsException.client("The family %s has changed meanwhile; try again.", next.family());
    }
    return next;
  }
}
