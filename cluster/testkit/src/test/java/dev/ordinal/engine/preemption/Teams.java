package dev.ordinal.engine.preemption;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Sets up teams with GPUs. Sizes are cores and GPUs. */
record Teams(SimulatedCluster cluster) {

  List<SimulatedInstance> nodes(int count, int cores, int gpus) {
    return cluster.addInstances(count, InstanceSpec.of(cores * 1_024, 65_536).withGpus(gpus));
  }

  void guarantee(String share, int cores, int gpus) {
    cluster
        .shares()
        .setQuota(share, new Amounts(cores * 1_024L, 0, gpus * 1_000L), Amounts.UNLIMITED);
  }

  /** Returns the family of tasks of this size. */
  String size(int cores, double gpus) {
    String amount = BigDecimal.valueOf(gpus).stripTrailingZeros().toPlainString();
    String family = "c%sg%s".formatted(cores, amount.replace('.', '_'));
    String requirement =
        gpus == 0
            ? ""
            : ", 'resourceRequirements': [{'type': 'GPU', 'value': '%s'}]".formatted(amount);
    new Competition(cluster).define(family, "'cpu': " + cores * 1_024 + requirement);
    return family;
  }

  JobSpec tasks(int count, int cores, double gpus) {
    return JobSpec.of(size(cores, gpus), count);
  }

  void submit(String name, JobSpec job) {
    cluster.jobs().submit(name, job);
    cluster.advance(Duration.ofSeconds(3));
  }

  /** Asks for one task in the group {@code KIND:NAME}, or {@code service:NAME} for a daemon. */
  void ask(String kind, String name, String family, TaskSpec terms) {
    List<Map<String, String>> tags =
        terms.tags().entrySet().stream()
            .map(each -> Map.of("key", each.getKey(), "value", each.getValue()))
            .toList();
    switch (kind) {
      case "service" ->
          cluster.call(
              "CreateService",
              Map.of(
                  "serviceName", name, "taskDefinition", family, "desiredCount", 1, "tags", tags));
      case "daemon" ->
          cluster.call(
              "CreateService",
              Map.of(
                  "serviceName",
                  name,
                  "taskDefinition",
                  family,
                  "schedulingStrategy",
                  "DAEMON",
                  "tags",
                  tags));
      case "request" ->
          cluster.call(
              "RunTask",
              Map.of("taskDefinition", family, "group", "request:" + name, "tags", tags));
      case "scheduler" -> {
        cluster.schedule(
            name,
            Policy.ofWaiting((_, all) -> all.stream().map(each -> each.run(Choice.by())).toList()));
        cluster.submit(name, "one", Submission.of(family).with(terms));
      }
      default -> throw new IllegalArgumentException(kind);
    }
    cluster.advance(Duration.ofSeconds(3));
  }

  void minutes(long count) {
    cluster.advance(Duration.ofMinutes(count));
  }

  List<Task> all(String name) {
    return cluster.tasks().stream().filter(task -> task.group().endsWith(":" + name)).toList();
  }

  List<Task> running(String name) {
    return all(name).stream()
        .filter(task -> task.isRunning() && !task.progress().isToStop())
        .toList();
  }

  /** Returns the name of the work of each preempted task. */
  List<String> victims() {
    return cluster.shares().preempted().stream()
        .map(each -> each.task().group().replaceFirst(".*:", ""))
        .toList();
  }

  String why(String name) {
    return cluster.call("GetDiagnosis", Map.of("name", name)).path("sentences").toString();
  }
}
