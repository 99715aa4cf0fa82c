package dev.ordinal.manager.scaling;

import dev.ordinal.manager.model.Service;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The service {@code web}. Each task reserves 100 CPU units, and they share its load evenly. */
final class ScaledService {
  static final String ID =
      "'ServiceNamespace': 'ecs', 'ResourceId': 'service/default/web', "
          + "'ScalableDimension': 'ecs:service:DesiredCount'";
  static final String POLICY =
      """
      'PolicyName': 'cpu', 'PolicyType': 'TargetTrackingScaling',
      'TargetTrackingScalingPolicyConfiguration': {'TargetValue': 50, 'ScaleOutCooldown': 240,
        'PredefinedMetricSpecification':
          {'PredefinedMetricType': 'ECSServiceAverageCPUUtilization'}}
      """;

  private final SimulatedCluster cluster;
  private final Set<String> own = new HashSet<>();

  /** CPU units. */
  int load = 90;

  Duration startTime = Duration.ZERO;

  /** The most CPU units that a task can use. */
  int limit = Integer.MAX_VALUE;

  /** Every count that it has had. */
  final List<Integer> counts = new ArrayList<>(List.of(2));

  ScaledService(SimulatedCluster cluster) {
    this.cluster = cluster;
    cluster.define("web", 100, 10);

    cluster.taskBehavior(task -> {
      if (task.group().equals("service:web")) {
        own.add(task.id());
      }
      Instant warm = cluster.now().plus(startTime).plusSeconds(20);
      return TaskBehavior.endless()
          .startsIn(startTime)
          .uses(
              () ->
                  cluster.now().isBefore(warm)
                      ? 300
                      : Math.min(limit, load / Math.max(1, running())),
              () -> 5);
    });
    cluster.always(
        "the counts are noted",
        seen ->
            seen.service("default", "web")
                .map(Service::desiredCount)
                .filter(count -> !count.equals(counts.getLast()))
                .ifPresent(counts::add));
    create();
    call("RegisterScalableTarget", ID + ", 'MinCapacity': 1, 'MaxCapacity': 10");
    call("PutScalingPolicy", ID + "," + POLICY);
  }

  /** Counts its tasks that really run. */
  int running() {
    return (int)
        cluster.instances().stream()
            .flatMap(each -> each.runningTasks().stream())
            .filter(own::contains)
            .count();
  }

  void create() {
    cluster.call(
        "CreateService", Map.of("serviceName", "web", "taskDefinition", "web", "desiredCount", 2));
  }

  JsonNode call(String operation, String fields) {
    return cluster.callScaling(operation, "{" + fields.replace('\'', '"') + "}");
  }

  void bear(int units, int seconds) {
    load = units;
    cluster.advance(Duration.ofSeconds(seconds));
  }

  List<String> events() {
    return cluster.catalog().service("default", "web").orElseThrow().events().stream()
        .map(Service.Event::message)
        .toList();
  }
}
