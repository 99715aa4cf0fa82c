package dev.ordinal.batch.aws;

import dev.ordinal.batch.Jobs;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.api.Page;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.json.WireJson;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Holds one request with what its operation needs. */
record BatchCall(ApiContext site, EcsApi ecs, ApiRequest request, ObjectNode body) {
  static final JsonMapper MAPPER = Times.MILLIS.mapper();
  static final WireJson JSON = new WireJson(Times.MILLIS, why -> EcsException.client("%s", why));

  static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  static <T> T bind(JsonNode tree, Class<T> type) {
    return JSON.read(tree.toString(), type);
  }

  <T> T asked(Class<T> type) {
    return bind(body, type);
  }

  Rights rights() {
    return request.rights();
  }

  Realm realm() {
    return site.realm();
  }

  Catalog read() {
    return site.read(request);
  }

  Jobs jobs() {
    return new Jobs(site.store(), site.clock(), rights());
  }

  /** Returns the name in a required field. */
  String name(BatchArn kind, String field) {
    return kind.nameIn(realm(), ApiRequest.given(body.path(field).stringValue(null), field));
  }

  /** Calls an operation of ECS with the caller's rights. */
  JsonNode forward(String operation, ObjectNode fields) {
    return MAPPER.readTree(ecs.answer(operation, fields.toString(), request));
  }

  /** AWS Batch takes larger sizes than ECS, and may return fewer items. */
  record Paging(@Nullable Integer maxResults, @Nullable String nextToken) implements Page.Asked {
    Paging {
      maxResults = maxResults == null ? null : Math.min(maxResults, Page.SIZE_MAX);
    }
  }

  Paging paging() {
    return asked(Paging.class);
  }

  static <T> ObjectNode listed(String field, Page<T> page, Function<T, ObjectNode> view) {
    ObjectNode answer = object().put("nextToken", page.nextToken());
    answer.putArray(field).addAll(page.items().stream().map(view).toList());
    return answer;
  }
}
