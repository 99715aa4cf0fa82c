package dev.ordinal.ecscli;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The service of a project.
 *
 * @param patience the time in which the number of running tasks must change; zero: do not wait
 */
record ProjectService(Project project, Duration patience) {
  private static final long PAUSE_MILLIS = 200;

  /** The texts of the events about the state of a service. */
  private static final String STEADY = "has reached a steady state.";

  private static final String FAILING = "is unable to consistently start tasks successfully.";

  private Stream<JsonNode> described() throws InterruptedException {
    Map<String, ?> asked = Map.of("services", List.of(project.name()));
    return project.api().inCluster("DescribeServices", asked).path("services").valueStream();
  }

  private Optional<JsonNode> present() throws InterruptedException {
    return described()
        .filter(service -> service.path("status").asString().equals("ACTIVE"))
        .findFirst();
  }

  private JsonNode required() throws InterruptedException {
    return present()
        .orElseThrow(() ->
            EcsException.client(
                "cluster %s has no service %s; 'compose service up' creates it",
                project.api().cluster(), project.name()));
  }

  TaskTable table() throws InterruptedException {
    return TaskTable.of(project.api(), Map.of("serviceName", project.name()));
  }

  void create(int count, ServiceOptions options) throws InterruptedException {
    Project.Registered registered = project.register();
    Map<String, Object> asked = new TreeMap<>(registered.request());
    asked.putAll(options.deployment());
    asked.putAll(options.balancing());
    asked.put("serviceName", project.name());
    asked.put("desiredCount", count);
    var _ = project.api().inCluster("CreateService", asked);
    project
        .out()
        .printf(
            "Created an ECS service service=%s taskDefinition=%s%n",
            project.name(), registered.definition());
    settle(List.of());
  }

  /**
   * Creates or updates the service. An existing one keeps its size, but gets at least one task.
   *
   * @param isForced whether tasks are replaced even if their definition has not changed
   */
  void up(ServiceOptions options, boolean isForced) throws InterruptedException {
    Optional<JsonNode> present = present();
    if (present.isEmpty()) {
      create(1, options);
      return;
    }
    if (!options.balancing().isEmpty()) {
      project.err().println("ignored: the load balancer, because the service exists already");
    }
    Project.Registered registered = project.register();
    Map<String, Object> asked = new TreeMap<>(registered.request());
    asked.putAll(options.deployment());
    asked.put("forceNewDeployment", isForced);
    update(Math.max(1, desired(present.get())), asked);
    if (!TaskTable.name(present.get(), "taskDefinition").equals(registered.definition())) {
      project
          .out()
          .printf(
              "Updated the ECS service with a new task definition. service=%s taskDefinition=%s%n",
              project.name(), registered.definition());
    }
    settle(eventIds(present.get()));
  }

  void start() throws InterruptedException {
    JsonNode present = required();
    if (desired(present) == 0) {
      update(1, Map.of());
    } else {
      project
          .out()
          .printf(
              "ECS Service is already running desiredCount=%d serviceName=%s%n",
              desired(present), project.name());
    }
    settle(eventIds(present));
  }

  void scale(int count, Map<String, Object> deployment) throws InterruptedException {
    JsonNode present = required();
    project.warnOfCopies(count, present.path("taskDefinition").asString());
    update(count, deployment);
    settle(eventIds(present));
  }

  void delete() throws InterruptedException {
    if (present().isEmpty() && described().findAny().isPresent()) {
      project.out().printf("ECS Service is already deleted serviceName=%s%n", project.name());
      return;
    }
    scale(0, Map.of());
    var _ = project.api().inCluster("DeleteService", Map.of("service", project.name()));
    project.out().printf("Deleted ECS service service=%s%n", project.name());
  }

  private static int desired(JsonNode service) {
    return service.path("desiredCount").asInt();
  }

  private static List<String> eventIds(JsonNode service) {
    return service.path("events").valueStream().map(event -> event.path("id").asString()).toList();
  }

  private void update(int count, Map<String, Object> asked) throws InterruptedException {
    Map<String, Object> whole = new TreeMap<>(asked);
    whole.putAll(Map.of("service", project.name(), "desiredCount", count));
    var _ = project.api().inCluster("UpdateService", whole);
    project
        .out()
        .printf(
            "Updated ECS service successfully desiredCount=%s service=%s%n", count, project.name());
  }

  /** Waits until the service is steady, and prints its events meanwhile. */
  private void settle(List<String> known) throws InterruptedException {
    Set<String> told = new HashSet<>(known);
    long changed = System.nanoTime();
    int running = -1;
    while (patience.isPositive()) {
      JsonNode service = required();
      tell(service, told);
      int now = service.path("runningCount").asInt();
      if (isSteady(service)) {

        project
            .out()
            .printf(
                "ECS Service has reached a stable state desiredCount=%d runningCount=%d"
                    + " serviceName=%s%n",
                now, now, project.name());
        return;
      } else if (hasTold(service, FAILING)) {
        throw EcsException.client(
            "the tasks of service %s keep ending%s", project.name(), lastEnd());
      } else if (now != running) {
        running = now;
        changed = System.nanoTime();
      } else if (System.nanoTime() - changed > patience.toNanos()) {
        throw EcsException.client(
            "service %s is not steady after %d s, with %d of %d tasks running; './ordinal cluster"
                + " why %1$s' says more",
            project.name(), patience.toSeconds(), now, desired(service));
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private String lastEnd() throws InterruptedException {
    return project.api().tasks("STOPPED", Map.of("serviceName", project.name())).stream()
        .filter(task -> task.has("stoppedAt"))
        .max(Comparator.comparingDouble(task -> task.path("stoppedAt").asDouble()))
        .map(task -> "; " + new TaskEnd(task).explanation())
        .orElse("");
  }

  private static boolean isSteady(JsonNode service) {
    return service.path("deployments").size() == 1
        && service.path("pendingCount").asInt() == 0
        && service.path("runningCount").asInt() == desired(service)
        && hasTold(service, STEADY);
  }

  /** Whether the service has an event with {@code what} since its last change. */
  private static boolean hasTold(JsonNode service, String what) {
    double changed = service.path("deployments").path(0).path("updatedAt").asDouble();
    return service
        .path("events")
        .valueStream()
        .filter(event -> event.path("createdAt").asDouble() >= changed)
        .anyMatch(event -> event.path("message").asString().contains(what));
  }

  /** Prints new events. The manager returns the newest first. */
  private void tell(JsonNode service, Set<String> told) {
    List<JsonNode> events = service.path("events").valueStream().toList().reversed();
    for (JsonNode event : events) {
      if (told.add(event.path("id").asString())) {
        project.out().println(Printable.line(event.path("message").asString()));
      }
    }
  }
}
