package dev.ordinal.batch.aws;

import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.fields.RequestCheck;
import dev.ordinal.manager.model.EcsException;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ContainerNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the operations of AWS Batch. Each checks the rights of its caller. */
public final class BatchApi {
  /** The paths of all operations begin with this text. */
  public static final String ROOT = "/v1/";

  private static final String TAGS = ROOT + "tags/";

  private final Map<String, Function<BatchCall, ObjectNode>> operations = new TreeMap<>();
  private final ApiContext site;
  private final EcsApi ecs;

  public BatchApi(ApiContext site, EcsApi ecs) {
    this.site = site;
    this.ecs = ecs;
    operations.put("RegisterJobDefinition", JobDefinitionCalls::register);
    operations.put("DescribeJobDefinitions", JobDefinitionCalls::describe);
    operations.put("DeregisterJobDefinition", JobDefinitionCalls::deregister);
    operations.put("SubmitJob", JobCalls::submit);
    operations.put("DescribeJobs", JobCalls::describe);
    operations.put("ListJobs", JobListing::list);
    operations.put("CancelJob", call -> JobCalls.end(call, false));
    operations.put("TerminateJob", call -> JobCalls.end(call, true));
    operations.put("DescribeJobQueues", QueueCalls::queues);
    operations.put("DescribeComputeEnvironments", QueueCalls::environments);
    operations.put("TagResource", BatchTags::tag);
    operations.put("UntagResource", BatchTags::untag);
    operations.put("ListTagsForResource", BatchTags::list);
  }

  /**
   * Carries out a request and returns its answer as JSON.
   *
   * @throws EcsException the error for the client
   */
  public String answer(String method, String uri, String body, ApiRequest request) {
    try {
      QueryStringDecoder address = new QueryStringDecoder(uri);
      String name = operation(method, address.path());
      ObjectNode fields = BatchCall.JSON.read(body.isBlank() ? "{}" : body, ObjectNode.class);
      if (address.path().startsWith(TAGS)) {
        fields.put("resourceArn", address.path().substring(TAGS.length()));
        address.parameters().forEach((key, values) -> values.forEach(fields.putArray(key)::add));
      }
      RequestCheck.check(FieldTable.BATCH, name, dropNulls(fields));
      BatchCall call = new BatchCall(site, ecs, request, fields);
      return BatchCall.JSON.write(
          dropNulls(Objects.requireNonNull(operations.get(name)).apply(call)));
    } catch (IllegalArgumentException invalid) {
      throw EcsException.client("The request is not valid: %s.", invalid.getMessage());
    } catch (EcsException refusal) {
      // AWS Batch has one error for all mistakes in a request.
      throw refusal.isOfTheService() || refusal.isOfTheCaller()
          ? refusal
          : EcsException.client("%s", refusal.getMessage());
    }
  }

  /** Returns the name of a request's operation, or throws {@link EcsException}. */
  public String nameOf(String method, String uri) {
    return operation(method, new QueryStringDecoder(uri).rawPath());
  }

  static JsonNode dropNulls(JsonNode tree) {
    if (tree instanceof ContainerNode<?> container) {
      container.removeNulls();
      container.forEach(BatchApi::dropNulls);
    }
    return tree;
  }

  private String operation(String method, String path) {
    String asked =
        path.startsWith(TAGS)
            ? onTags(method)
            : method.equals("POST") ? path.substring(ROOT.length()) : "";
    return FieldTable.BATCH.owners().values().stream()
        .filter(owner -> owner.kind() != FieldTable.Kind.OBJECT)
        .map(FieldTable.Owner::name)
        .filter(asked::equalsIgnoreCase)
        .findAny()
        .orElseThrow(() ->
            EcsException.client(
                "%s %s is no operation of AWS Batch. Known operations: %s",
                method, path, String.join(", ", operations.keySet())));
  }

  private static String onTags(String method) {
    return switch (method) {
      case "GET" -> "ListTagsForResource";
      case "POST" -> "TagResource";
      case "DELETE" -> "UntagResource";
      default -> "";
    };
  }
}
