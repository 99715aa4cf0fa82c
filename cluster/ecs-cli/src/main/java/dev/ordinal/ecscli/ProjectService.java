package dev.ordinal.ecscli;

import dev.ordinal.client.Printable;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import tools.jackson.databind.JsonNode;

/** The service of a project. */
record ProjectService(Project project) {
  /** The time limit in which the number of running tasks must change. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final long PAUSE_MILLIS = 200;

  /** The texts of the events about the state of a service. */
  private static final String STEADY = "has reached a steady state.";

  private static final String FAILING = "is unable to consistently start tasks successfully.";

  private Optional<JsonNode> present() throws InterruptedException {
    Map<String, ?> asked = Map.of("services", List.of(project.name()));
    JsonNode services = project.api().inCluster("DescribeServices", asked).path("services");
    return services
        .valueStream()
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

  List<String> table() throws InterruptedException {
    return TaskTable.of(project.api(), Map.of("serviceName", project.name())).lines();
  }

  void create(int count, ServiceOptions options) throws IOException, InterruptedException {
    Map<String, Object> asked = new TreeMap<>(options.deployment());
    asked.putAll(options.balancing());
    asked.put("serviceName", project.name());
    asked.put("taskDefinition", project.definition());
    asked.put("desiredCount", count);
    var _ = project.api().inCluster("CreateService", asked);
    project.out().printf("Created an ECS service service=%s%n", project.name());
    settle(Set.of());
  }

  /** Creates or updates the service. An existing one keeps its size, but gets at least one task. */
  void up(ServiceOptions options) throws IOException, InterruptedException {
    if (present().isEmpty()) {
      create(1, options);
      return;
    }
    Map<String, Object> asked = new TreeMap<>(options.deployment());
    asked.put("taskDefinition", project.definition());
    update(count -> Math.max(1, count), asked);
  }

  void start() throws InterruptedException {
    update(count -> Math.max(1, count), Map.of());
  }

  void scale(int count, Map<String, Object> deployment) throws InterruptedException {
    update(_ -> count, deployment);
  }

  void delete() throws InterruptedException {
    scale(0, Map.of());
    var _ = project.api().inCluster("DeleteService", Map.of("service", project.name()));
    project.out().printf("Deleted ECS service service=%s%n", project.name());
  }

  private void update(IntUnaryOperator size, Map<String, Object> asked)
      throws InterruptedException {
    JsonNode present = required();
    int count = size.applyAsInt(present.path("desiredCount").asInt());
    Map<String, Object> whole = new TreeMap<>(asked);
    whole.putAll(Map.of("service", project.name(), "desiredCount", count));
    var _ = project.api().inCluster("UpdateService", whole);
    project
        .out()
        .printf(
            "Updated ECS service successfully desiredCount=%s service=%s%n", count, project.name());
    Set<String> told = new HashSet<>();
    present.path("events").forEach(event -> told.add(event.path("id").asString()));
    settle(told);
  }

  /** Waits until the service is steady, and prints its events meanwhile. */
  private void settle(Set<String> known) throws InterruptedException {
    Set<String> told = new HashSet<>(known);
    long changed = System.nanoTime();
    int running = -1;
    while (true) {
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
            "the tasks of service %s keep ending; 'compose service ps' shows them", project.name());
      } else if (now != running) {
        running = now;
        changed = System.nanoTime();
      } else if (System.nanoTime() - changed > PATIENCE.toNanos()) {
        throw EcsException.client(
            "service %s has had %d running tasks for %d minutes, and should have %d",
            project.name(), now, PATIENCE.toMinutes(), service.path("desiredCount").asInt());
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private static boolean isSteady(JsonNode service) {
    return service.path("deployments").size() == 1
        && service.path("pendingCount").asInt() == 0
        && service.path("runningCount").asInt() == service.path("desiredCount").asInt()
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
