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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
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

  Service service() {
    return seen.service();
  }

  Moment now() {
    return new Moment(clock.millis());
  }

  /** Replaces the service with {@code next}. */
  void decide(ManagedService next, List<Notice> events) {
    decide(next, events, _ -> true, _ -> {});
  }

  /** Changes other records, if {@code still} holds. */
  void decide(List<Notice> events, Predicate<Catalog> still, Consumer<Draft> decision) {
    decide(seen, events, still, decision);
  }

  private void decide(
      ManagedService next, List<Notice> events, Predicate<Catalog> still, Consumer<Draft> change) {
    boolean _ =
        store.changeIf(
            now -> find(now).equals(Optional.of(seen)) && still.test(now),
            draft -> {
              change.accept(draft);
              Service told = next.service();
              for (Notice event : events) {
                told = telling(told, event);
              }
              ServiceRecords.put(draft, next.with(told));
            });
  }

  private Optional<ManagedService> find(Catalog catalog) {
    return ServiceRecords.find(catalog, service().clusterName(), service().serviceName());
  }

  private Service telling(Service present, Notice notice) {
    String message = "(service %s) %s".formatted(service().serviceName(), notice.text());
    return present.telling(store.host().randomUuid().toString(), now(), message, notice.subject());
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

  /** Adds an event, unless the last one says the same. */
  void tell(Notice notice) {

    if (!telling(service(), notice).equals(service())) {
      change(present -> telling(present, notice));
    }
  }

  /** Reports a problem once, until the service is steady again or changed. */
  void tellOnce(Notice notice) {

    if (!hasTold(service(), notice)) {
      change(present -> hasTold(present, notice) ? present : telling(present, notice));
    }
  }

  /** Reports something once for each deployment, as long as the event is kept. */
  void tellOncePerDeployment(Notice notice) {
    if (!hasToldOfDeployment(service(), notice)) {
      change(present -> hasToldOfDeployment(present, notice) ? present : telling(present, notice));
    }
  }

  private static boolean hasToldOfDeployment(Service service, Notice notice) {
    long begun = service.deployments().getFirst().createdAt().millis();
    return service.events().stream()
        .takeWhile(event -> event.createdAt().millis() >= begun)
        .anyMatch(event -> event.subject().isSameProblem(notice.subject()));
  }

  private static boolean hasTold(Service service, Notice notice) {
    return service
        .eventsSinceSteady()
        .anyMatch(event -> event.subject().isSameProblem(notice.subject()));
  }
}
