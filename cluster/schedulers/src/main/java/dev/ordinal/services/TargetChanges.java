package dev.ordinal.services;

import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.services.plan.TargetPlan;
import dev.ordinal.services.plan.TargetPlan.Candidate;
import dev.ordinal.services.plan.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Registers and deregisters the targets of a service, with events in the wording of ECS. */
record TargetChanges(ServiceEvents events, PortCheck ports) {
  /**
   * Carries out {@code plan}, except for its stops.
   *
   * @return the candidates that refuse connections
   */
  List<Candidate> apply(TargetPlan plan) {
    if (!plan.unknown().isEmpty()) {
      String tasks = ServiceEvents.named(plan.unknown().stream().map(Task::id).toList());
      String why = WaitWords.line(new WaitReason.NoAddress(Traffic.ADDRESS));
      events.tellOnce(Notice.of(ServiceAction.UNREGISTERED, tasks + ". " + why));
    }
    List<Target> added = new ArrayList<>();
    List<Candidate> refusing = new ArrayList<>();
    for (Candidate candidate : plan.ready()) {
      switch (ports.check(candidate)) {
        case ACCEPTS -> added.add(candidate.target());
        case REFUSES -> refusing.add(candidate);
        case UNKNOWN -> {}
      }
    }
    refusing.stream().filter(Candidate::isOverdue).forEach(this::report);
    if (!added.isEmpty() || !plan.drained().isEmpty() || !plan.gone().isEmpty()) {
      store(plan, added);
    }
    return refusing;
  }

  private void report(Candidate refusing) {
    String text =
        "(task %s) (port %d) is unhealthy in %s due to (reason It does not answer)."
            .formatted(
                refusing.target().task(),
                refusing.target().port(),
                String.join(" or ", groups(events.seen().revisionOf(refusing.task())).toList()));
    events.tellOnce(Notice.problem(refusing.task().id(), refusing.task().instanceId(), text));
  }

  private void store(TargetPlan plan, List<Target> added) {
    List<String> messages = new ArrayList<>();
    long left = plan.drained().size() + plan.gone().stream().filter(Target::isRegistered).count();
    if (!added.isEmpty()) {
      messages.addAll(counted("registered", added.size()));
    }
    if (left > 0) {
      messages.addAll(counted("deregistered", left));
    }
    if (!plan.drained().isEmpty()) {
      messages.add("has begun draining connections on %d tasks.".formatted(plan.drained().size()));
    }
    String cluster = events.service().clusterName();
    String service = events.service().serviceName();
    events.decide(
        messages.stream().map(Notice::plain).toList(),
        _ -> true,
        draft -> {
          added.forEach(target -> draft.put(cluster, service, target));
          plan.drained().forEach(target -> draft.put(cluster, service, target));
          plan.gone().forEach(target -> draft.delete(cluster, service, target));
        });
  }

  /** One event for each load balancer and registry of the newest deployment that has any. */
  private List<String> counted(String verb, long count) {
    return events.service().deployments().stream()
        .map(deployment -> events.seen().revision(deployment.id()))
        .filter(revision -> revision.template().hasTargets())
        .limit(1)
        .flatMap(TargetChanges::groups)
        .map(group ->
            "%s %d %s in %s"
                .formatted(verb, count, group.startsWith("(elb") ? "instances" : "targets", group))
        .toList();
  }

  private static Stream<String> groups(ServiceRevision revision) {
    return Stream.concat(
        revision.template().loadBalancers().stream().map(TargetChanges::group),
        revision.template().serviceRegistries().stream()
            .map(registry -> "(registry %s)".formatted(registry.registryArn())));
  }

  private static String group(Service.LoadBalancer balancer) {
    return balancer.targetGroupArn() == null
        ? "(elb %s)".formatted(balancer.loadBalancerName())
        : "(target-group %s)".formatted(balancer.targetGroupArn());
  }
}
