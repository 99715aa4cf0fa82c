package dev.ordinal.agent.runtime;

import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.Map;
import java.util.TreeMap;

/** The labels that Amazon's agent gives a container. Log shippers and monitors read them. */
final class EcsLabels {
  private static final String PREFIX = "com.amazonaws.ecs.";

  static final String TASK = PREFIX + "task-arn";

  private EcsLabels() {}

  static Map<String, String> of(PayloadMessage.OfTask task, String container) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(TASK, task.arn());
    labels.put(PREFIX + "container-name", container);
    labels.put(PREFIX + "task-definition-family", task.family());
    labels.put(PREFIX + "task-definition-version", task.version());
    if (task.ordinalLaunch() != null) {
      labels.put(PREFIX + "cluster", task.ordinalLaunch().cluster());
    }
    return labels;
  }
}
