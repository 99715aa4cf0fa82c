package dev.ordinal.manager.aws;

import com.google.common.collect.Sets;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.CloudMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The calls of Cloud Map that Terraform makes. An operation is done when its call returns. */
record CloudMapCalls(ApiContext site, Rights rights) {
  private static final int ITEMS_MAX = 2_000;
  private static final int CALL_LENGTH_MAX = 32_768;
  private static final int PAGE_MAX = 100;
  private static final String OPERATION = "op-";
  private static final String TOKEN = "CreatorRequestId";

  /** Returns the names of all calls. */
  Set<String> names() {
    return Sets.union(changes().keySet(), reads().keySet());
  }

  /** Answers one of them. {@link Ownership} decides what a team may change. */
  Map<String, ?> answer(AwsCall call) {
    Function<AwsCall, Map<String, ?>> read = reads().get(call.operation());
    if (read != null) {
      rights.requireSome(ClusterRight.READ_CLUSTER);
      return read.apply(call);
    } else if (rights.teams().isEmpty()) {
      rights.requireAll(true);
    }
    return Objects.requireNonNull(changes().get(call.operation())).apply(call);
  }

  /** Returns the calls that change something, by name. */
  private Map<String, Function<AwsCall, Map<String, ?>>> changes() {
    return Map.of(
        "CreatePrivateDnsNamespace",
        call -> createNamespace(fields(call, "Name", TOKEN, "Description", "Tags", "Vpc"), true),
        "CreateHttpNamespace",
        call -> createNamespace(fields(call, "Name", TOKEN, "Description", "Tags"), false),
        "UpdatePrivateDnsNamespace",
        call -> update(fields(call, "Id", "UpdaterRequestId", "Namespace"), CloudMapKind.NAMESPACE),
        "DeleteNamespace",
        call -> operation(delete(call, CloudMapKind.NAMESPACE)),
        "CreateService",
        this::createService,
        "UpdateService",
        call -> update(fields(call, "Id", "Service"), CloudMapKind.SERVICE),
        "DeleteService",
        call -> operation(delete(call, CloudMapKind.SERVICE)),
        "DeregisterInstance",
        this::deregister,
        "TagResource",
        call -> retag(fields(call, "ResourceARN", "Tags")),
        "UntagResource",
        call -> retag(fields(call, "ResourceARN", "TagKeys")));
  }

  /** Returns the others. */
  private Map<String, Function<AwsCall, Map<String, ?>>> reads() {
    return Map.of(
        "GetOperation", CloudMapCalls::getOperation,
        "GetNamespace", call -> get(call, CloudMapKind.NAMESPACE),
        "GetService", call -> get(call, CloudMapKind.SERVICE),
        "ListNamespaces", call -> list(call, CloudMapKind.NAMESPACE),
        "ListServices", call -> list(call, CloudMapKind.SERVICE),
        "ListInstances", this::listInstances,
        "ListTagsForResource", this::listTags);
  }

  private static JsonFields fields(AwsCall call, String... known) {
    if (call.body().length() > CALL_LENGTH_MAX) {
      throw AwsException.invalid(
          "A call of Cloud Map has at most %d characters, not %d.",
          CALL_LENGTH_MAX, call.body().length());
    }
    return new JsonFields(call, List.of(known));
  }

  private Map<String, ?> createNamespace(JsonFields asked, boolean hasDns) {
    String name = asked.text("Name");
    String domain = CloudMap.dnsName("Name", name);
    ObjectNode fields =
        described(asked, CloudMapKind.NAMESPACE).put("Type", hasDns ? "DNS_PRIVATE" : "HTTP");
    String id = fields.path("Id").asString();
    fields.remove("Vpc");
    fields.withObject("/Properties/HttpProperties").put("HttpName", name);
    if (hasDns) {
      fields.withObject("/Properties/DnsProperties").put("HostedZoneId", id);
    }
    CloudMap.Item item =
        new CloudMap.Item(
            id,
            name,
            null,
            hasDns ? domain : null,
            new Kept(fields),
            Tags.checked(tags(asked)),
            List.of());
    Optional<String> team = Ownership.ofNewNamespace(rights, name);
    if (team.isPresent() && existsOutside(site.store().current(), item)) {
      throw new AwsException(
          "NamespaceAlreadyExists",
          "A cluster has the namespace %s for all. Choose another name.",
          name);
    }
    return operation(site.change(draft -> create(draft, CloudMapKind.NAMESPACE, item, team)));
  }

  private Map<String, ?> createService(AwsCall call) {
    JsonFields asked =
        fields(
            call,
            "Name",
            TOKEN,
            "Description",
            "Tags",
            "NamespaceId",
            "DnsConfig",
            "HealthCheckCustomConfig",
            "Type");
    String name = asked.text("Name");
    ObjectNode fields = described(asked, CloudMapKind.SERVICE);
    boolean hasDns = fields.has("DnsConfig") && !fields.path("Type").asString("").equals("HTTP");
    checkRecords(fields);
    String parent =
        fields.path("NamespaceId").asString(fields.at("/DnsConfig/NamespaceId").asString(""));
    CloudMap.Item created =
        site.change(draft -> {
          CloudMap.Item space = CloudMapKind.NAMESPACE.require(draft, parent);
          Optional<String> team = Ownership.ofNewName(rights, space);
          if (hasDns && space.dnsName() == null) {
            throw AwsException.invalid(
                "The namespace %s has the type HTTP. Leave out DnsConfig.", space.name());
          }
          String whole = CloudMap.dnsName("The name with its namespace", name + "." + space.name());
          fields.put("NamespaceId", space.id()).put("Type", hasDns ? "DNS_HTTP" : "HTTP");
          return create(
              draft,
              CloudMapKind.SERVICE,
              new CloudMap.Item(
                  fields.path("Id").asString(),
                  name,
                  space.id(),
                  hasDns ? whole : null,
                  new Kept(fields),
                  Tags.checked(tags(asked)),
                  List.of()),
              team);
        });
    return Map.of("Service", created.fields());
  }

  private static void checkRecords(JsonNode service) {
    for (JsonNode each : service.at("/DnsConfig/DnsRecords")) {
      if (!each.path("Type").asString("").matches("A|AAAA|SRV")) {
        throw AwsException.invalid(
            "A DNS record has the type A, AAAA or SRV, not %s.", each.path("Type"));
      }
    }
  }

  private ObjectNode described(JsonFields asked, CloudMapKind kind) {
    String id = kind.id(site.store().host().randomUuid());
    ObjectNode fields =
        asked
            .copy()
            .put("Id", id)
            .put("Arn", kind.arn(site.realm(), id))
            .put("CreateDate", TimeUnit.MILLISECONDS.toSeconds(site.now().millis()));
    fields.remove("Tags");
    return fields;
  }

  /** Returns the new item, or the one that an earlier copy of the request has made. */
  private static CloudMap.Item create(
      Draft draft, CloudMapKind kind, CloudMap.Item asked, Optional<String> team) {
    CloudMap.Item item = team.map(asked::createdBy).orElse(asked);
    List<CloudMap.Item> all = kind.all(draft).toList();
    for (CloudMap.Item other : all) {
      boolean isSame =
          other.name().equalsIgnoreCase(item.name())
              && Objects.equals(other.namespace(), item.namespace());
      JsonNode token = item.fields().json().path(TOKEN);
      if (isSame && token.isString() && token.equals(other.fields().json().path(TOKEN))) {
        return other;
      } else if (isSame || (item.dnsName() != null && item.dnsName().equals(other.dnsName()))) {
        throw new AwsException(
            kind.word() + "AlreadyExists", "%s has the name %s already.", other.id(), item.name());
      }
    }
    if (all.size() >= ITEMS_MAX) {
      throw new AwsException(
          "ResourceLimitExceeded",
          "Cloud Map has %d of this kind, the limit. Delete one.",
          ITEMS_MAX);
    }
    draft.put(CloudMapRows.SHELF, item.id(), item);
    return item;
  }

  private Map<String, ?> update(JsonFields asked, CloudMapKind kind) {
    JsonNode change = asked.copy().path(kind.word());
    checkRecords(change);
    return operation(
        site.change(draft -> {
          CloudMap.Item item = owned(draft, kind.require(draft, asked.text("Id")));
          ObjectNode fields = (ObjectNode) item.fields().json();
          fields.remove("Description");
          for (String name : change.propertyNames()) {
            if (name.equals("Description")) {
              fields.set(name, change.path(name));
            } else if (name.equals("DnsConfig") && fields.path(name) instanceof ObjectNode config) {
              config.set("DnsRecords", change.at("/DnsConfig/DnsRecords"));
            } else {
              throw AwsException.invalid("%s of %s cannot be changed.", name, item.id());
            }
          }
          draft.put(CloudMapRows.SHELF, item.id(), item.with(new Kept(fields), item.tags()));
          return item;
        }));
  }

  private CloudMap.Item delete(AwsCall call, CloudMapKind kind) {
    String id = fields(call, "Id").text("Id");
    // Not read in the transaction, where any event of any service would be a conflict.
    Catalog seen = site.store().current();
    return site.change(draft -> {
      CloudMap.Item item = owned(draft, kind.require(draft, id));
      if (kind == CloudMapKind.SERVICE
          && !new CloudMapInstances(seen, item).registered().isEmpty()) {
        throw new AwsException(
            "ResourceInUse",
            "%s has instances. Stop or deregister those tasks first, as force_destroy does.",
            item.name());
      } else if ((kind == CloudMapKind.NAMESPACE && isJoined(seen, item))
          || CloudMapRows.services(draft).anyMatch(each -> item.id().equals(each.namespace()))) {
        throw new AwsException(
            "ResourceInUse", "A service uses %s. Delete or change that first.", item.name());
      }
      draft.delete(CloudMapRows.SHELF, item.id());
      return item;
    });
  }

  private CloudMap.Item owned(Catalog seen, CloudMap.Item item) {
    Ownership.requireName(rights, item, CloudMapRows.namespaceOf(seen, item));
    return item;
  }

  /** The default namespace of a cluster need not be in Cloud Map. */
  private static boolean existsOutside(Catalog seen, CloudMap.Item space) {
    return CloudMapRows.namespace(seen, space.name()).isEmpty()
        && (isJoined(seen, space)
            || seen.clusters().stream()
                .filter(Cluster::isActive)
                .flatMap(each ->
                    Stream.ofNullable(seen.settings(each.clusterName()).serviceConnectDefaults()))
                .anyMatch(each ->
                    space.name().equalsIgnoreCase(each.json().path("namespace").asString(""))));
  }

  private static boolean isJoined(Catalog seen, CloudMap.Item space) {
    return CloudMapInstances.activeServices(seen)
        .flatMap(service -> FeatureRows.connects(seen, service))
        .anyMatch(each -> each.namespace().equalsIgnoreCase(space.name()));
  }

  private Map<String, ?> listInstances(AwsCall call) {
    JsonFields asked = fields(call, "ServiceId", "MaxResults", "NextToken");
    Catalog seen = site.store().current();
    CloudMapInstances instances =
        new CloudMapInstances(seen, CloudMapKind.SERVICE.require(seen, asked.text("ServiceId")));
    return page(
        asked,
        "Instances",
        instances.registered().stream()
            .filter(task -> rights.has(ClusterRight.READ_CLUSTER, task.clusterName())),
        Task::id,
        instances::described);
  }

  private Map<String, ?> deregister(AwsCall call) {
    JsonFields asked = fields(call, "ServiceId", "InstanceId");
    return operation(
        site.change(draft -> {
          CloudMap.Item item =
              owned(draft, CloudMapKind.SERVICE.require(draft, asked.text("ServiceId")));
          draft.put(
              CloudMapRows.SHELF,
              item.id(),
              new CloudMapInstances(site.store().await(draft.order()), item)
                  .without(asked.text("InstanceId")));
          return item;
        }));
  }

  private static Map<String, ?> operation(CloudMap.Item item) {
    return Map.of("OperationId", OPERATION + item.id());
  }

  private static Map<String, ?> getOperation(AwsCall call) {
    String id = fields(call, "OperationId").text("OperationId");
    for (CloudMapKind kind : CloudMapKind.values()) {
      if (id.startsWith(OPERATION + kind.prefix())) {
        return Map.of(
            "Operation",
            Map.of(
                "Id",
                id,
                "Status",
                "SUCCESS",
                "Targets",
                Map.of(kind.name(), id.substring(OPERATION.length()))));
      }
    }
    throw new AwsException("OperationNotFound", "There is no operation '%s'.", id);
  }

  private Map<String, ?> get(AwsCall call, CloudMapKind kind) {
    return Map.of(
        kind.word(), kind.require(site.store().current(), fields(call, "Id").text("Id")).fields());
  }

  private Map<String, ?> list(AwsCall call, CloudMapKind kind) {
    JsonFields asked = fields(call, "Filters", "MaxResults", "NextToken");
    Predicate<CloudMap.Item> isWanted =
        asked.list("Filters").map(CloudMapCalls::filter).reduce(_ -> true, Predicate::and);
    return page(
        asked,
        kind.word() + "s",
        kind.all(site.store().current()).filter(isWanted),
        CloudMap.Item::id,
        CloudMap.Item::fields);
  }

  /** {@code all} is sorted by ID. */
  private static <T> Map<String, ?> page(
      JsonFields asked,
      String field,
      Stream<T> all,
      Function<T, String> id,
      Function<T, Object> shown) {
    String after = asked.copy().path("NextToken").asString("");
    int most = asked.number("MaxResults", PAGE_MAX, 1, PAGE_MAX);
    List<T> found =
        all.filter(each -> id.apply(each).compareTo(after) > 0).limit(most + 1L).toList();
    List<Object> page = found.stream().limit(most).map(shown).toList();
    return found.size() > most
        ? Map.of(field, page, "NextToken", id.apply(found.get(most - 1)))
        : Map.of(field, page);
  }

  private static Predicate<CloudMap.Item> filter(JsonNode filter) {
    String field =
        Map.of("TYPE", "Type", "NAME", "Name", "HTTP_NAME", "Name", "NAMESPACE_ID", "NamespaceId")
            .get(filter.path("Name").asString(""));
    if (field == null || !filter.path("Condition").asString("EQ").equals("EQ")) {
      throw AwsException.invalid(
          "A filter compares TYPE, NAME, HTTP_NAME or NAMESPACE_ID by EQ, unlike %s.", filter);
    }
    return item ->
        filter.path("Values").valueStream().anyMatch(item.fields().json().path(field)::equals);
  }

  private static List<Tag> tags(JsonFields asked) {
    return asked
        .list("Tags")
        .map(tag -> new Tag(tag.path("Key").asString(""), tag.path("Value").asString("")))
        .toList();
  }

  private Map<String, ?> retag(JsonFields asked) {
    List<String> removed = asked.list("TagKeys").map(key -> key.asString("")).toList();
    site.store()
        .update(draft -> {
          CloudMap.Item item = owned(draft, tagged(draft, asked));
          draft.put(
              CloudMapRows.SHELF,
              item.id(),
              item.with(item.fields(), Tags.with(Tags.without(item.tags(), removed), tags(asked))));
        });
    return Map.of();
  }

  private Map<String, ?> listTags(AwsCall call) {
    return Map.of(
        "Tags",
        tagged(site.store().current(), fields(call, "ResourceARN")).tags().stream()
            .map(tag -> Map.of("Key", tag.key(), "Value", tag.value()))
            .toList());
  }

  private static CloudMap.Item tagged(Catalog seen, JsonFields asked) {
    String arn = asked.text("ResourceARN");
    return CloudMapRows.find(seen, arn)
        .orElseThrow(
            () -> new AwsException("ResourceNotFoundException", "Cloud Map has no '%s'.", arn));
  }
}
