package dev.ordinal.manager.aws;

import com.google.errorprone.annotations.FormatMethod;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.scaling.ScalableTarget.Bounds;
import dev.ordinal.manager.scaling.ScalableTarget.Suspended;
import dev.ordinal.manager.scaling.ScalingPolicy;
import dev.ordinal.manager.scaling.ScalingPolicy.Metric;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads a call of Application Auto Scaling, and refuses by name what Ordinal does not do. */
final class ScalingRequest {
  static final String NAMESPACE = "ecs";
  static final String DIMENSION = "ecs:service:DesiredCount";
  static final String TRACKING = "TargetTrackingScaling";
  static final String CONFIGURATION = TRACKING + "PolicyConfiguration";
  static final String METRIC = "PredefinedMetricSpecification";
  static final String IN_SUSPENDED = "DynamicScalingInSuspended";
  static final String OUT_SUSPENDED = "DynamicScalingOutSuspended";
  static final String SCHEDULE_SUSPENDED = "ScheduledScalingSuspended";

  private static final Pattern RESOURCE =
      Pattern.compile("service/([\\w-]{1,255})/([\\w-]{1,255})");
  private static final int TEXT_LENGTH_MAX = 1_600;
  private static final int PERCENT_MAX = 100_000;

  private final AwsCall call;
  private final JsonFields fields;
  private final JsonNode json;

  ScalingRequest(AwsCall call, String... known) {
    this(call, new JsonFields(call, List.of(known)));
  }

  private ScalingRequest(AwsCall call, JsonFields fields) {
    this.call = call;
    this.fields = fields;
    this.json = fields.copy();
  }

  /** Reads a call that has a namespace and a dimension beside the {@code others}. */
  static ScalingRequest ofEcs(AwsCall call, String... others) {
    ScalingRequest asked =
        new ScalingRequest(
            call,
            Stream.concat(Stream.of("ServiceNamespace", "ScalableDimension"), Stream.of(others))
                .toArray(String[]::new));
    asked.require("ServiceNamespace", NAMESPACE);
    if (asked.json.has("ScalableDimension")) {
      asked.require("ScalableDimension", DIMENSION);
    }
    return asked;
  }

  static ScalingRequest ofPolicy(AwsCall call) {
    String steps = "StepScalingPolicyConfiguration";
    String forecasts = "PredictiveScalingPolicyConfiguration";
    ScalingRequest asked =
        ofEcs(call, "ResourceId", "PolicyName", "PolicyType", CONFIGURATION, steps, forecasts);
    if (asked.json.has("PolicyType")) {
      asked.require("PolicyType", TRACKING);
    }
    for (String other : List.of(steps, forecasts)) {
      if (asked.json.has(other)) {
        throw invalid("Ordinal does not offer %s. Use %s.", other, CONFIGURATION);
      }
    }
    return asked;
  }

  @FormatMethod
  static AwsException invalid(String message, Object... words) {
    return new AwsException("ValidationException", message, words);
  }

  private void require(String name, String only) {
    if (!text(name).equals(only)) {
      throw invalid("Ordinal does not offer the %s %s. Use %s.", name, text(name), only);
    }
  }

  String text(String name) {
    String text = fields.text(name);
    if (text.length() > TEXT_LENGTH_MAX) {
      throw invalid("%s has at most %d characters, not %d.", name, TEXT_LENGTH_MAX, text.length());
    }
    return text;
  }

  private ScalingRequest part(String name, String... known) {
    return new ScalingRequest(
        call, new JsonFields(call, typed(name, JsonNode::isObject, "an object"), List.of(known)));
  }

  /** Returns a parameter that is missing, or of the right kind. */
  private JsonNode typed(String name, Predicate<JsonNode> isRight, String kind) {
    if (json.has(name) && !isRight.test(json.path(name))) {
      throw invalid("%s must be %s, not %s.", name, kind, json.path(name));
    }
    return json.path(name);
  }

  private boolean flag(String name, boolean usual) {
    return typed(name, JsonNode::isBoolean, "true or false").booleanValue(usual);
  }

  Touched.Name service() {
    Matcher parts = RESOURCE.matcher(text("ResourceId"));
    if (!parts.matches()) {
      throw invalid("ResourceId is service/CLUSTER/SERVICE, not '%s'.", text("ResourceId"));
    }
    return new Touched.Name(parts.group(1), parts.group(2));
  }

  Bounds firstBounds(Realm realm) {
    if (!json.has("MinCapacity") || !json.has("MaxCapacity")) {
      throw invalid("A new scalable target needs MinCapacity and MaxCapacity.");
    }
    return bounds(
        new Bounds(
            0, 0, Suspended.NONE, "arn:aws:iam::%s:role/autoscaling".formatted(realm.account())));
  }

  Bounds bounds(Bounds before) {
    int min = fields.number("MinCapacity", before.min(), 0, Service.TASKS_MAX);
    int max = fields.number("MaxCapacity", before.max(), 0, Service.TASKS_MAX);
    if (min > max) {
      throw invalid("MinCapacity %d is above MaxCapacity %d.", min, max);
    }
    ScalingRequest state = part("SuspendedState", IN_SUSPENDED, OUT_SUSPENDED, SCHEDULE_SUSPENDED);
    Suspended old = before.suspended();
    return new Bounds(
        min,
        max,
        new Suspended(
            state.flag(IN_SUSPENDED, old.in()),
            state.flag(OUT_SUSPENDED, old.out()),
            state.flag(SCHEDULE_SUSPENDED, old.scheduled())),
        json.has("RoleARN") ? text("RoleARN") : before.roleArn());
  }

  String policyName() {
    String name = text("PolicyName");
    if (!name.matches("\\p{Print}{1,256}")) {
      throw invalid("PolicyName has 1 to 256 printable characters, unlike '%s'.", name);
    }
    return name;
  }

  ScalingPolicy.Goal goal() {
    ScalingRequest given =
        part(
            CONFIGURATION,
            "TargetValue",
            METRIC,
            "ScaleOutCooldown",
            "ScaleInCooldown",
            "DisableScaleIn");
    Metric metric = given.part(METRIC, "PredefinedMetricType", "ResourceLabel").metric();
    JsonNode value = given.json.path("TargetValue");
    double percent = value.doubleValue(0);
    if (percent <= 0 || percent > PERCENT_MAX) {
      throw invalid(
          "TargetValue is a percentage above 0 and up to %d, not '%s'.", PERCENT_MAX, value);
    }
    return new ScalingPolicy.Goal(
        metric,
        percent,
        given.seconds("ScaleOutCooldown"),
        given.seconds("ScaleInCooldown"),
        given.flag("DisableScaleIn", false));
  }

  private Metric metric() {
    String type = text("PredefinedMetricType");
    Metric metric =
        Stream.of(Metric.values())
            .filter(each -> each.wireName().equals(type))
            .findFirst()
            .orElseThrow(() ->
                invalid(
                    "Ordinal does not offer the metric %s. Use %s or %s.",
                    type, Metric.CPU.wireName(), Metric.MEMORY.wireName()));
    if (json.has("ResourceLabel")) {
      throw invalid("The metric %s takes no ResourceLabel.", type);
    }
    return metric;
  }

  private @Nullable Integer seconds(String name) {
    return json.has(name) ? fields.number(name, 0, Integer.MAX_VALUE) : null;
  }

  /** Returns {@code before} with the tags that the call adds or removes. */
  List<Tag> tags(List<Tag> before) {
    List<Tag> added =
        typed(
                "Tags",
                all -> all.isObject() && all.valueStream().allMatch(JsonNode::isString),
                "a map of strings")
            .propertyStream()
            .map(tag -> new Tag(tag.getKey(), tag.getValue().asString()))
            .toList();
    return Tags.with(Tags.without(before, texts("TagKeys")), added);
  }

  private List<String> texts(String name) {
    return typed(
            name,
            all -> all.isArray() && all.valueStream().allMatch(JsonNode::isString),
            "a list of strings")
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  /** Accepts the text or the texts of a parameter, and everything if there is none. */
  Predicate<String> filter(String name) {
    Set<String> wanted = Set.copyOf(json.path(name).isString() ? List.of(text(name)) : texts(name));
    return text -> wanted.isEmpty() || wanted.contains(text);
  }

  String nextToken() {
    return json.has("NextToken") ? text("NextToken") : "";
  }

  int maxResults() {
    return fields.number("MaxResults", Integer.MAX_VALUE, 1, Integer.MAX_VALUE);
  }
}
