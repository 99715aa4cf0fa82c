package dev.ordinal.console.cluster.view;

import dev.ordinal.console.view.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What is wrong with the clusters, for the overview. */
public final class ClusterTroubles {
  private static final int SERVICES_MAX = 5;

  private ClusterTroubles() {}

  /** Nothing is known of instances and services, so the overview must not call them well. */
  public static Trouble ofUnloaded(Optional<String> failure) {
    return failure
        .map(why -> Trouble.warning("The console cannot load the clusters", why))
        .orElseGet(() ->
            Trouble.warning(
                "The console is loading the clusters", "Their state appears here soon."));
  }

  public static List<Trouble> of(
      String cluster, FleetTotals fleet, List<ServiceViews.Line> services) {
    List<Trouble> found = new ArrayList<>();
    if (fleet.disconnected() > 0) {
      found.add(
          new Trouble(
              Trouble.Severity.WARNING,
              "%d of %d instances of %s have no connected agent"
                  .formatted(fleet.disconnected(), fleet.instances(), cluster),
              "They get no tasks. Check that `ordinal agent` runs there and reaches a manager.",
              "/cluster?cluster=" + cluster));
    }
    if (fleet.quarantined() > 0) {
      found.add(
          new Trouble(
              Trouble.Severity.WARNING,
              "%d of %d instances of %s have a quarantine"
                  .formatted(fleet.quarantined(), fleet.instances(), cluster),
              "They or their GPUs get no tasks. `ordinal cluster instances` shows the errors.",
              "/cluster?cluster=" + cluster));
    }
    services.stream()
        .flatMap(service -> ofService(cluster, service).stream())
        .limit(SERVICES_MAX)
        .forEach(found::add);
    return found;
  }

  /** The names of clusters and services have only letters, digits, hyphens and underscores. */
  private static Optional<Trouble> ofService(String cluster, ServiceViews.Line service) {
    String count = "%d of %d running".formatted(service.running(), service.desired());
    Optional<String> title =
        switch (service.state()) {
          case FAILED ->
              Optional.of(
                  "The deployment of service %s has failed: %s".formatted(service.name(), count));
          case CRASHING ->
              Optional.of(
                  "The tasks of service %s keep failing: %s".formatted(service.name(), count));
          case BLOCKED ->
              Optional.of("Service %s cannot replace its tasks".formatted(service.name()));
          case DEGRADED ->
              Optional.of("Service %s lacks tasks: %s".formatted(service.name(), count));
          case STEADY, DEPLOYING, DRAINING -> Optional.empty();
        };
    String page = "/service?cluster=%s&name=%s".formatted(cluster, service.name());
    return title.map(text ->
        new Trouble(Trouble.Severity.WARNING, text, "Its page has the cause and the logs.", page));
  }
}
