package dev.ordinal.manager.aws;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ServiceAdmission;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ScalingRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.scaling.ScalableTarget;
import dev.ordinal.manager.scaling.ScalingPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The calls of Application Auto Scaling that Terraform makes. */
record ScalingCalls(ApiContext site) {
  private static final int POLICIES_MAX = 50;
  private static final int PAGE_MAX = 50;

  /** Returns all operations by name. */
  Map<String, BiFunction<AwsCall, Rights, Map<String, ?>>> operations() {
    return Map.of(
        "RegisterScalableTarget", this::register,
        "DescribeScalableTargets", this::describeTargets,
        "DeregisterScalableTarget", this::deregister,
        "PutScalingPolicy", this::putPolicy,
        "DescribeScalingPolicies", this::describePolicies,
        "DeleteScalingPolicy", this::deletePolicy,
        "ListTagsForResource", this::listTags,
        "TagResource",
            (call, rights) -> retag(new ScalingRequest(call, "ResourceARN", "Tags"), rights),
        "UntagResource",
            (call, rights) -> retag(new ScalingRequest(call, "ResourceARN", "TagKeys"), rights));
  }

  /** Every operation passes here. A change needs the rights of {@code UpdateService}. */
  private static void authorize(Rights rights, Catalog seen, Service service, boolean changes) {
    rights.require(ClusterRight.READ_CLUSTER, Attribution.inCluster(service.clusterName()));
    if (changes) {
      ServiceAdmission.requireUpdate(rights, seen, service);
      if (ServiceAdmission.lacksLimits(rights, seen, service)) {
        throw ScalingRequest.invalid(
            "The service %s does not have the limits of its team yet. Deploy it first.",
            service.serviceName());
      }
    }
  }

  /** Finds the service that a call changes. Only a reader learns that there is none. */
  private static Optional<Service> toChange(Draft draft, ScalingRequest asked, Rights rights) {
    Touched.Name name = asked.service();
    rights.require(ClusterRight.READ_CLUSTER, name.cluster());
    Optional<Service> found = draft.service(name.cluster(), name.name()).filter(Service::isActive);
    found.ifPresent(service -> authorize(rights, draft, service, true));
    return found;
  }

  private static ScalableTarget registered(Draft draft, ScalingRequest asked, Rights rights) {
    return toChange(draft, asked, rights)
        .flatMap(service -> ScalingRows.of(draft, service))
        .orElseThrow(() ->
            new AwsException(
                "ObjectNotFoundException",
                "No scalable target is registered for %s. RegisterScalableTarget does that.",
                asked.text("ResourceId")));
  }

  /** A later registration changes only the fields that it has. */
  private Map<String, ?> register(AwsCall call, Rights rights) {
    ScalingRequest asked =
        ScalingRequest.ofEcs(
            call, "ResourceId", "MinCapacity", "MaxCapacity", "RoleARN", "SuspendedState", "Tags");
    String arn =
        arn("application-autoscaling", "scalable-target/" + site.store().host().randomUuid());
    return site.change(draft -> {
      Service service =
          toChange(draft, asked, rights)
              .orElseThrow(() ->
                  ScalingRequest.invalid(
                      "There is no %s. Create it first.", asked.text("ResourceId")));
      if (service.isDaemon()) {
        throw ScalingRequest.invalid(
            "The service %s has the strategy DAEMON. Only REPLICA scales.", service.serviceName());
      }
      ScalableTarget target =
          ScalingRows.of(draft, service)
              .map(present -> present.with(asked.bounds(present.bounds())))
              .orElseGet(() ->
                  new ScalableTarget(
                      new ScalableTarget.Identity(
                          arn,
                          service.clusterName(),
                          service.serviceName(),
                          service.createdAt(),
                          site.now()),
                      asked.firstBounds(site.realm()),
                      List.of(),
                      List.of(),
                      ScalableTarget.LastChanges.NONE));
      ScalingRows.put(draft, target.withTags(asked.tags(target.tags())));
      return Map.of("ScalableTargetARN", target.identity().arn());
    });
  }

  private String arn(String service, String resource) {
    return String.join(
        ":", "arn:aws", service, site.realm().region(), site.realm().account(), resource);
  }

  private Map<String, ?> deregister(AwsCall call, Rights rights) {
    ScalingRequest asked = ScalingRequest.ofEcs(call, "ResourceId");
    site.store().update(draft -> ScalingRows.delete(draft, registered(draft, asked, rights)));
    return Map.of();
  }

  private Map<String, ?> putPolicy(AwsCall call, Rights rights) {
    ScalingRequest asked = ScalingRequest.ofPolicy(call);
    String name = asked.policyName();
    ScalingPolicy.Goal goal = asked.goal();
    String arn =
        arn(
            "autoscaling",
            "scalingPolicy:%s:resource/ecs/%s:policyName/%s"
                .formatted(site.store().host().randomUuid(), asked.text("ResourceId"), name));
    return site.change(draft -> {
      ScalableTarget target = registered(draft, asked, rights);
      Service service = ScalingRows.service(draft, target).orElseThrow();
      if (goal.metric() == ScalingPolicy.Metric.CPU
          && ServiceRecords.demand(draft, service).need().cpu() == 0) {
        throw ScalingRequest.invalid(
            "The tasks of %s reserve no CPU, so their use has no percentage."
                + " Set cpu in the task definition.",
            service.serviceName());
      } else if (target.policy(name).isEmpty() && target.policies().size() >= POLICIES_MAX) {
        throw new AwsException(
            "LimitExceededException",
            "A target has at most %d policies. Delete one.",
            POLICIES_MAX);
      }
      ScalingPolicy policy =
          target
              .policy(name)
              .map(old -> new ScalingPolicy(name, old.arn(), old.createdAt(), goal))
              .orElseGet(() -> new ScalingPolicy(name, arn, site.now(), goal));
      ScalingRows.put(draft, target.withPolicy(name, policy));
      return Map.of("PolicyARN", policy.arn(), "Alarms", List.of());
    });
  }

  private Map<String, ?> deletePolicy(AwsCall call, Rights rights) {
    ScalingRequest asked = ScalingRequest.ofEcs(call, "ResourceId", "PolicyName");
    String name = asked.policyName();
    site.store()
        .update(draft -> {
          ScalableTarget target = registered(draft, asked, rights);
          if (target.policy(name).isEmpty()) {
            throw new AwsException(
                "ObjectNotFoundException",
                "%s has no policy %s.",
                target.identity().resourceId(),
                name);
          }
          ScalingRows.put(draft, target.withPolicy(name, null));
        });
    return Map.of();
  }

  /** Returns the wanted targets in the clusters that the caller may read. */
  private List<ScalableTarget> readable(Rights rights, Predicate<ScalableTarget.Identity> wanted) {
    Catalog seen = site.store().current();
    List<ScalableTarget> found = new ArrayList<>();
    for (ScalableTarget target : ScalingRows.all(seen)) {
      if (wanted.test(target.identity())
          && rights.has(ClusterRight.READ_CLUSTER, target.identity().cluster())) {
        ScalingRows.service(seen, target)
            .ifPresent(service -> {
              authorize(rights, seen, service, false);
              found.add(target);
            });
      }
    }
    return found;
  }

  private Map<String, ?> describeTargets(AwsCall call, Rights rights) {
    ScalingRequest asked = ScalingRequest.ofEcs(call, "ResourceIds", "MaxResults", "NextToken");
    Predicate<String> ids = asked.filter("ResourceIds");
    NavigableMap<String, JsonNode> all = new TreeMap<>();
    readable(rights, each -> ids.test(each.resourceId()))
        .forEach(target -> all.put(target.identity().resourceId(), ScalingAnswers.target(target)));
    return page("ScalableTargets", all, asked);
  }

  private Map<String, ?> describePolicies(AwsCall call, Rights rights) {
    ScalingRequest asked =
        ScalingRequest.ofEcs(call, "ResourceId", "PolicyNames", "MaxResults", "NextToken");
    Predicate<String> ids = asked.filter("ResourceId");
    Predicate<String> names = asked.filter("PolicyNames");
    NavigableMap<String, JsonNode> all = new TreeMap<>();
    for (ScalableTarget target : readable(rights, each -> ids.test(each.resourceId()))) {
      target.policies().stream()
          .filter(policy -> names.test(policy.name()))
          .forEach(policy ->
              all.put(
                  target.identity().resourceId() + "/" + policy.name(),
                  ScalingAnswers.policy(target, policy)));
    }
    return page("ScalingPolicies", all, asked);
  }

  private static Map<String, ?> page(
      String field, NavigableMap<String, JsonNode> all, ScalingRequest asked) {
    Map<String, JsonNode> rest = all.tailMap(asked.nextToken(), false);
    List<String> keys =
        rest.keySet().stream().limit(Math.min(PAGE_MAX, asked.maxResults())).toList();
    List<JsonNode> items = rest.values().stream().limit(keys.size()).toList();
    return rest.size() > keys.size()
        ? Map.of(field, items, "NextToken", keys.getLast())
        : Map.of(field, items);
  }

  private ScalableTarget tagged(ScalingRequest asked, Rights rights) {
    String arn = asked.text("ResourceARN");
    return readable(rights, each -> each.arn().equals(arn)).stream()
        .findFirst()
        .orElseThrow(() -> missing(asked));
  }

  private static AwsException missing(ScalingRequest asked) {
    return new AwsException(
        "ResourceNotFoundException",
        "There is no scalable target '%s'.",
        asked.text("ResourceARN"));
  }

  private Map<String, ?> listTags(AwsCall call, Rights rights) {
    Map<String, String> tags = new TreeMap<>();
    tagged(new ScalingRequest(call, "ResourceARN"), rights)
        .tags()
        .forEach(tag -> tags.put(tag.key(), tag.value()));
    return Map.of("Tags", tags);
  }

  private Map<String, ?> retag(ScalingRequest asked, Rights rights) {
    ScalableTarget found = tagged(asked, rights);
    site.store()
        .update(draft -> {
          Service service = ScalingRows.service(draft, found).orElseThrow(() -> missing(asked));
          authorize(rights, draft, service, true);
          ScalableTarget target = ScalingRows.of(draft, service).orElseThrow(() -> missing(asked));
          ScalingRows.put(draft, target.withTags(asked.tags(target.tags())));
        });
    return Map.of();
  }
}
