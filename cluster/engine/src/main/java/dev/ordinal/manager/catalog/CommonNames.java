package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The names that a team's service had before it was the team's, or before names had owners. They
 * keep their rank for all tasks. A service without this row has only such names.
 *
 * @param names as {@link #of} returns them
 */
@Internal
public record CommonNames(List<String> names) {
  /** By cluster and service. */
  static final Shelf<CommonNames> SHELF = new Shelf<>("common-names", CommonNames.class);

  public CommonNames {
    names = List.copyOf(names);
  }

  /** Returns the bare name of a service, the IDs of its aliases, and its names in Cloud Map. */
  private static List<String> of(Catalog seen, ManagedService managed) {
    Service service = managed.service();
    List<ServiceRevision> revisions =
        service.deployments().stream().map(each -> managed.revision(each.id())).toList();
    List<String> all =
        new ArrayList<>(
            FeatureRows.connects(seen, service).flatMap(ServiceConnect::aliasIds).toList());
    if (!all.isEmpty() || revisions.stream().anyMatch(each -> each.template().hasTargets())) {
      all.add(service.serviceName().toLowerCase(Locale.ROOT));
    }
    revisions.forEach(
        each -> all.addAll(CloudMapRows.dnsNames(CloudMapRows.registries(seen, each))));
    return all.stream().distinct().toList();
  }

  /** Returns whose names those of a service are. */
  public static Listed.Claim claim(Catalog seen, ManagedService managed) {
    Service service = managed.service();
    return new Listed.Claim(
        ServiceRecords.share(seen, service),
        of(seen, managed),
        seen.on(SHELF.in(service.clusterName()), service.serviceName())
            .map(CommonNames::names)
            .orElse(null));
  }

  /** A team's new service has none. */
  public static void begin(Draft draft, Service service, List<Tag> tags) {
    Shelf<CommonNames> shelf = SHELF.in(service.clusterName());
    if (Confinement.in(tags).isPresent()) {
      draft.put(shelf, service.serviceName(), new CommonNames(List.of()));
    } else if (shelf.version(draft, service.serviceName()) > 0) {
      draft.delete(shelf, service.serviceName());
    }
  }

  /** Keeps a team's service from getting further ones. */
  public static void freeze(Draft draft, ManagedService before) {
    Service service = before.service();
    Shelf<CommonNames> shelf = SHELF.in(service.clusterName());
    if (shelf.version(draft, service.serviceName()) == 0) {
      draft.put(shelf, service.serviceName(), new CommonNames(of(draft, before)));
    }
  }
}
