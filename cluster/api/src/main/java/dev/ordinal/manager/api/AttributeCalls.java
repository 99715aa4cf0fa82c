package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ProviderRows;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on attributes of container instances. */
record AttributeCalls(ApiContext site) {
  private static final String TARGET_TYPE = "container-instance";
  private static final int CHANGED_MAX = 10;

  record Change(@Nullable String cluster, @Nullable List<Attribute> attributes) {}

  record Several(List<Attribute> attributes) {}

  private interface Edit {
    ContainerInstance apply(Draft draft, ContainerInstance instance, List<Attribute> attributes);
  }

  Several put(Change asked, ApiRequest request) {
    return change(
        asked,
        (draft, instance, attributes) -> {
          ProviderRows.noteAttributes(draft, Cluster.nameIn(asked.cluster()), attributes);
          return instance.withAttributes(attributes);
        });
  }

  Several delete(Change asked, ApiRequest request) {
    return change(
        asked,
        (_, instance, attributes) ->
            instance.withoutAttributes(attributes.stream().map(Attribute::name).toList()));
  }

  /** Changes all targets, or none. */
  private Several change(Change asked, Edit change) {
    List<Attribute> attributes = ApiRequest.given(asked.attributes(), "attributes", CHANGED_MAX);
    SortedMap<String, List<Attribute>> byTarget = new TreeMap<>();
    for (Attribute attribute : attributes) {
      byTarget
          .computeIfAbsent(target(asked.cluster(), attribute), _ -> new ArrayList<>())
          .add(attribute.checked());
    }
    return new Several(
        site.change(draft -> {
          String cluster = draft.activeCluster(asked.cluster());
          byTarget.forEach((id, each) ->
              draft.put(cluster, id, change.apply(draft, instance(draft, cluster, id), each)));
          return attributes;
        }));
  }

  private static ContainerInstance instance(Draft draft, String cluster, String id) {
    return draft
        .registered(cluster, id)
        .orElseThrow(() ->
            new EcsException(
                EcsException.Kind.TARGET_NOT_FOUND,
                "The specified target %s could not be found.",
                id));
  }

  private static String target(@Nullable String cluster, Attribute attribute) {
    String type = attribute.targetType();
    if (type != null && !type.equals(TARGET_TYPE)) {
      throw EcsException.invalid(
          "The target of an attribute is a %s, not a %s.", TARGET_TYPE, type);
    }
    return InstanceCalls.id(cluster, ApiRequest.given(attribute.targetId(), "targetId"));
  }

  record Listing(
      @Nullable String cluster,
      @Nullable String targetType,
      @Nullable String attributeName,
      @Nullable String attributeValue,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {}

  record Listed(List<Attribute> attributes, @Nullable String nextToken) {}

  /** One entry for each attribute of each instance. */
  Listed list(Listing asked, ApiRequest request) {
    if (!TARGET_TYPE.equals(ApiRequest.given(asked.targetType(), "targetType"))) {
      throw EcsException.invalid("targetType is %s.", TARGET_TYPE);
    }
    if (asked.attributeValue() != null && asked.attributeName() == null) {
      throw EcsException.invalid("attributeValue needs an attributeName beside it.");
    }
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    String firstInstance = asked.after().replaceFirst("(?s) .*", "");
    Stream<Attribute> listed =
        catalog
            .instanceStatesFrom(cluster, firstInstance)
            .map(InstanceState::instance)
            .filter(ContainerInstance::isRegistered)
            .flatMap(instance -> instance.attributes().stream().map(each -> of(instance, each)))
            .filter(each -> isEqual(asked.attributeName(), each.name()))
            .filter(each -> isEqual(asked.attributeValue(), each.value()));
    Page<Attribute> page =
        Page.of(
            listed,
            each -> InstanceCalls.id(cluster, String.valueOf(each.targetId())) + " " + each.name(),
            false,
            asked);
    return new Listed(page.items(), page.nextToken());
  }

  private static Attribute of(ContainerInstance instance, Attribute attribute) {
    return new Attribute(
        attribute.name(), attribute.value(), TARGET_TYPE, instance.containerInstanceArn());
  }

  private static boolean isEqual(@Nullable String wanted, @Nullable String value) {
    return wanted == null || wanted.equals(value);
  }
}
