package dev.ordinal.services;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Stores decisions about a service, each with its events. A decision is void if the service has
 * changed since it was read, as another scheduler may have decided the same.
 *
 * @param seen the service as it was read
 */
record ServiceEvents(ClusterStore store, InstantSource clock, ManagedService seen) {
  /** The limit of tasks that an event names. */
  private static final int NAMED_MAX = 10;

  private static final Pattern INSTANCE = Pattern.compile("\\(container-instance [^)]*\\)");

  Service service() {
    return seen.service();
  }

  Moment now() {
    return new Moment(clock.millis());
  }

  /** Replaces the service with {@code next}. */
  void decide(ManagedService next, List<String> events) {
    decide(next, events, _ -> true, _ -> {});
  }

  /** Changes other records, if {@code still} holds. */
  void decide(List<String> events, Predicate<Catalog> still, Consumer<Draft> decision) {
    decide(seen, events, still, decision);
  }

  private void decide(
      ManagedService next, List<String> events, Predicate<Catalog> still, Consumer<Draft> change) {
    boolean _ =
        store.changeIf(
            now -> find(now).equals(Optional.of(seen)) && still.test(now),
            draft -> {
              change.accept(draft);
              Service told = next.service();
              for (String event : events) {
                told = telling(told, message(event));
              }
              ServiceRecords.put(draft, next.with(told));
            });
  }

  private Optional<ManagedService> find(Catalog catalog) {
    return ServiceRecords.find(catalog, service().clusterName(), service().serviceName());
  }

  private Service telling(Service present, String message) {
    return present.telling(UUID.randomUUID().toString(), now(), message);
  }

  /** Changes the service as it is now, whatever has happened since it was read. */
  void change(UnaryOperator<Service> change) {
    String cluster = service().clusterName();
    store.update(draft ->
        draft
            .service(cluster, service().serviceName())
            .filter(present -> !change.apply(present).equals(present))
            .ifPresent(present -> draft.put(cluster, change.apply(present))));
  }

  /** Names tasks by their IDs, as ECS does. */
  static String named(List<String> ids) {
    String more = ids.size() > NAMED_MAX ? " …" : "";
    return ids.stream()
        .limit(NAMED_MAX)
        .map(id -> "(task " + id + ")")
        .collect(Collectors.joining(" ", "", more));
  }

  private String message(String what) {
    return "(service %s) %s".formatted(service().serviceName(), what);
  }

  /** Adds an event, unless the last one says the same. */
  void tell(String what) {
    String message = message(what);
    if (!telling(service(), message).equals(service())) {
      change(present -> telling(present, message));
    }
  }

  /** Reports a problem once, until the service is steady again or changed. */
  void tellOnce(String what) {
    tellOnce(what, "");
  }

  /** The same; other {@code details} do not make it a new problem. */
  void tellOnce(String what, String details) {
    String message = message(what);
    if (!hasTold(service(), message)) {
      change(present -> hasTold(present, message) ? present : telling(present, message + details));
    }
  }

  /** Reports something once for each deployment, as long as the event is kept. */
  void tellOncePerDeployment(String what) {
    String message = message(what);
    change(present -> {
      long begun = present.deployments().getFirst().createdAt().millis();
      boolean isTold =
          present.events().stream()
              .takeWhile(event -> event.createdAt().millis() >= begun)
              .anyMatch(event -> isSame(event, message));
      return isTold ? present : telling(present, message);
    });
  }

  private static boolean hasTold(Service service, String message) {
    return service.eventsSinceSteady().anyMatch(event -> isSame(event, message));
  }

  /** Ignores the named instance, as the closest match changes while others fill up. */
  private static boolean isSame(Service.Event event, String message) {
    return INSTANCE
        .matcher(event.message())
        .replaceAll("")
        .startsWith(INSTANCE.matcher(message).replaceAll(""));
  }
}
