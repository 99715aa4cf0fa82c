package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition.Dependency;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * Reads {@code depends_on}, and decides which containers are essential.
 *
 * @param services the active services, by name
 * @param parameters the {@code services} of the ECS parameters
 */
record Dependencies(Map<String, Section> services, Section parameters) {
  private static final String COMPLETED = "service_completed_successfully";

  void read(String name, Fields container) {
    Section all = dependencies(name);
    List<Dependency> awaited = new ArrayList<>();
    for (String other : all.keys()) {
      Section dependency = all.section(other);
      boolean isRequired = dependency.get("required", Forms::flag).orElse(true);
      if (services.containsKey(other)) {
        awaited.add(new Dependency(ProgramKeys.containerName(other), condition(dependency, other)));
      } else if (isRequired) {
        throw all.wrong(other, "there is no such service, or none of its profiles is active");
      }
    }
    container.set("dependsOn", awaited);
    container.put("essential", isEssential(name));
  }

  /** A task needs one essential container, so jobs stay essential if there is nothing else. */
  private boolean isEssential(String name) {
    Optional<Boolean> stated = stated(name);
    if (stated.isPresent()) {
      return stated.get();
    }
    if (isExpectedToEnd(name)) {
      return false;
    }
    if (isJob(name) && services.keySet().stream().anyMatch(this::lasts)) {
      service(name).note("restart", "with on-failure, the other services go on when this one ends");
      return false;
    }
    return true;
  }

  private Optional<Boolean> stated(String name) {
    return parameters.section(name).get("essential", Forms::flag);
  }

  private boolean lasts(String name) {
    return stated(name).orElseGet(() -> !isExpectedToEnd(name) && !isJob(name));
  }

  /** Servers use {@code on-failure} too. They stay essential, so that a broken one is replaced. */
  private boolean isJob(String name) {
    Section service = service(name);
    return service.text("restart").orElse("").startsWith("on-failure")
        && Stream.of("ports", "expose").allMatch(key -> service.peek(key).isEmpty())
        && Forms.isAbsent(service.peek("healthcheck").path("test"));
  }

  private Section service(String name) {
    return Objects.requireNonNull(services.get(name));
  }

  private Section dependencies(String name) {
    return service(name).section("depends_on");
  }

  /** The end of an essential container would stop the task, and with it those that wait. */
  private boolean isExpectedToEnd(String name) {
    return services.keySet().stream()
        .map(each -> dependencies(each).peek(name).path("condition"))
        .anyMatch(StringNode.valueOf(COMPLETED)::equals);
  }

  private String condition(Section dependency, String other) {
    String condition = dependency.text("condition").orElse("service_started");
    return switch (condition) {
      case "service_started" -> "START";
      case COMPLETED -> "SUCCESS";
      case "service_healthy" -> {
        if (HealthChecks.of(service(other), parameters.section(other)).isPresent()) {
          yield "HEALTHY";
        }
        dependency.note(
            "condition",
            "waits only for the start of %s, which has no healthcheck here".formatted(other));
        yield "START";
      }
      default ->
          throw dependency.wrong(
              "condition",
              "expected service_started, service_healthy or %s, not %s"
                  .formatted(COMPLETED, Forms.brief(condition)));
    };
  }
}
