package dev.ordinal.manager.scaling;

import static dev.ordinal.manager.scaling.ScaledService.ID;
import static dev.ordinal.manager.scaling.ScaledService.POLICY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.aws.AwsCall;
import dev.ordinal.manager.aws.AwsProtocol;
import dev.ordinal.manager.aws.AwsServices;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.catalog.ScalingRows;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@OrdinalTest
class ScalingCallsTest {
  private static final String ALL = "'ServiceNamespace': 'ecs'";

  @Test
  void aRegistrationMergesAndEverythingReadsBack(SimulatedCluster cluster) {
    ScaledService web = new ScaledService(cluster);
    String arn =
        "'ResourceARN': "
            + web.call("RegisterScalableTarget", ID + ", 'MinCapacity': 3, 'Tags': {'a': '1'}")
                .path("ScalableTargetARN");
    web.call("TagResource", arn + ", 'Tags': {'b': '2', 'c': '3'}");
    web.call("UntagResource", arn + ", 'TagKeys': ['b']");
    web.call(
        "PutScalingPolicy", ID + "," + POLICY.replace("CPU", "Memory").replace("cpu", "memory"));
    cluster.advance(Duration.ofSeconds(15));

    assertThat(web.counts).containsExactly(2, 3);
    assertThat(web.call("DescribeScalableTargets", ALL).toString())
        .contains("\"MinCapacity\":3,\"MaxCapacity\":10");
    assertThat(web.call("ListTagsForResource", arn).path("Tags").propertyNames())
        .containsExactly("a", "c");
    JsonNode page = web.call("DescribeScalingPolicies", ID + ", 'MaxResults': 1");
    assertThat(page.toString())
        .contains("\"ScaleOutCooldown\":240")
        .doesNotContain("ScaleInCooldown", "Memory");
    assertThat(
            web.call("DescribeScalingPolicies", ID + ", 'NextToken': " + page.path("NextToken"))
                .findValuesAsString("PolicyName"))
        .containsExactly("memory");

    web.call("DeleteScalingPolicy", ID + ", 'PolicyName': 'memory'");
    assertThat(web.call("DescribeScalingPolicies", ALL).findValuesAsString("PolicyName"))
        .containsExactly("cpu");
    web.call("DeregisterScalableTarget", ID);
    assertThatThrownBy(() -> web.call("PutScalingPolicy", ID + "," + POLICY))
        .hasMessageStartingWith("ObjectNotFoundException");
  }

  @Test
  void whatWouldHaveNoEffectIsRefusedByName(SimulatedCluster cluster) {
    ScaledService web = new ScaledService(cluster);
    String policy = ID + "," + POLICY;
    Map.of(
            "TargetTrackingScaling",
            "StepScaling",
            "ECSServiceAverageCPUUtilization",
            "ALBRequestCountPerTarget",
            "PredefinedMetricSpecification",
            "CustomizedMetricSpecification",
            "TargetTrackingScalingPolicyConfiguration",
            "PredictiveScalingPolicyConfiguration",
            "ecs",
            "dynamodb",
            "50",
            "-7")
        .forEach((right, wrong) ->
            assertThatThrownBy(
                    () -> web.call("PutScalingPolicy", policy.replaceFirst(right, wrong)))
                .hasMessageContaining(wrong));
    assertThatThrownBy(() -> web.call("RegisterScalableTarget", ID + ", 'MinCapacity': 11"))
        .hasMessageContaining("above MaxCapacity 10");
    assertThatThrownBy(() -> web.call("PutScheduledAction", ID))
        .hasMessageContaining("PutScheduledAction");

    cluster.call(
        "UpdateService", Map.of("service", "web", "taskDefinition", cluster.define("web", 0, 10)));
    assertThatThrownBy(() -> web.call("PutScalingPolicy", policy))
        .hasMessageContaining("reserve no CPU");
  }

  @Test
  void aTargetEndsWithItsService(SimulatedCluster cluster) {
    ScaledService web = new ScaledService(cluster);
    cluster.call("DeleteService", Map.of("service", "web", "force", true));
    web.create();

    assertThat(web.call("DescribeScalableTargets", ALL).path("ScalableTargets")).isEmpty();
    cluster.advance(Duration.ofSeconds(15));
    assertThat(ScalingRows.all(cluster.catalog())).isEmpty();
  }

  @Test
  void aChangeNeedsTheClusterAndTheShare(SimulatedCluster cluster) {
    var _ = new ScaledService(cluster);
    cluster
        .store()
        .update(draft ->
            draft.setTags(
                ResourceName.ofService("default", "web"),
                List.of(new Tag(Entitlement.SHARE_TAG, "team"))));
    String write = ClusterRight.WRITE_CLUSTER.prefix("default");
    String share = ClusterRight.USE_SHARE.prefix("team");
    String elsewhere = ClusterRight.WRITE_CLUSTER.prefix("other");

    assertThat(callWith(cluster, "DescribeScalingPolicies", write)).contains("cpu");
    assertThat(callWith(cluster, "DescribeScalingPolicies", elsewhere))
        .contains("[]")
        .doesNotContain("cpu");
    assertThat(callWith(cluster, "DeregisterScalableTarget", write))
        .contains("AccessDenied", "team");
    assertThat(callWith(cluster, "DeregisterScalableTarget", elsewhere, share))
        .contains("AccessDenied");
    assertThat(callWith(cluster, "DeregisterScalableTarget", write, share)).isEqualTo("{}");
  }

  private static String callWith(SimulatedCluster cluster, String operation, String... prefixes) {
    return new AwsServices(
            new ApiContext(cluster.store(), cluster.realm(), cluster::now, 0),
            new RequestLog(cluster.store()))
        .answer(
            new AwsCall(
                "application-autoscaling",
                operation,
                AwsProtocol.JSON,
                "{" + ID.replace('\'', '"') + "}",
                ""),
            () -> new Rights("key", List.of(prefixes), List.of(prefixes)))
        .body();
  }
}
