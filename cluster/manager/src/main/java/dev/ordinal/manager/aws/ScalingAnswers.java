package dev.ordinal.manager.aws;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.scaling.ScalableTarget;
import dev.ordinal.manager.scaling.ScalingPolicy;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Describes targets and policies in the form of Application Auto Scaling. */
final class ScalingAnswers {
  private ScalingAnswers() {}

  private static ObjectNode about(ScalableTarget target, Moment created) {
    return JsonMapper.shared()
        .createObjectNode()
        .put("ServiceNamespace", ScalingRequest.NAMESPACE)
        .put("ResourceId", target.identity().resourceId())
        .put("ScalableDimension", ScalingRequest.DIMENSION)
        .put("CreationTime", TimeUnit.MILLISECONDS.toSeconds(created.millis()));
  }

  static JsonNode target(ScalableTarget target) {
    ScalableTarget.Bounds bounds = target.bounds();
    ObjectNode json =
        about(target, target.identity().createdAt())
            .put("ScalableTargetARN", target.identity().arn())
            .put("MinCapacity", bounds.min())
            .put("MaxCapacity", bounds.max())
            .put("RoleARN", bounds.roleArn());
    json.putObject("SuspendedState")
        .put(ScalingRequest.IN_SUSPENDED, bounds.suspended().in())
        .put(ScalingRequest.OUT_SUSPENDED, bounds.suspended().out())
        .put(ScalingRequest.SCHEDULE_SUSPENDED, bounds.suspended().scheduled());
    return json;
  }

  static JsonNode policy(ScalableTarget target, ScalingPolicy policy) {
    ScalingPolicy.Goal goal = policy.goal();
    ObjectNode json =
        about(target, policy.createdAt())
            .put("PolicyARN", policy.arn())
            .put("PolicyName", policy.name())
            .put("PolicyType", ScalingRequest.TRACKING);
    json.putArray("Alarms");
    json.putObject(ScalingRequest.CONFIGURATION)
        .put("TargetValue", goal.percent())
        .put("ScaleOutCooldown", goal.outCooldownSeconds())
        .put("ScaleInCooldown", goal.inCooldownSeconds())
        .put("DisableScaleIn", goal.onlyGrows())
        .removeNulls()
        .putObject(ScalingRequest.METRIC)
        .put("PredefinedMetricType", goal.metric().wireName());
    return json;
  }
}
