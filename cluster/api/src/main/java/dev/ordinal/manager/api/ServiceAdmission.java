package dev.ordinal.manager.api;

import com.google.common.collect.Sets;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the caller's rights for what a service will run, and confines that of a team. The methods
 * throw {@link EcsException} to refuse it.
 *
 * @param seen does not record its reads
 */
public record ServiceAdmission(Catalog seen, Ownership caller) {
  /** Requires the rights to change a service, or its number of tasks. */
  public static void requireUpdate(Rights rights, Catalog catalog, Service service) {
    ServiceRecords.requireOwner(rights, catalog, service);
    rights
        .in(service.clusterName())
        .requireUse(Entitlement.of(service), ServiceRecords.entitlement(catalog, service));
  }

  /** Whether the caller is a team, and the service has no {@link Confinement} yet. */
  public static boolean lacksLimits(Rights rights, Catalog catalog, Service service) {
    return rights.in(service.clusterName()).isOfTeam()
        && Confinement.in(ServiceRecords.tags(catalog, service)).isEmpty();
  }

  List<Tag> tagsOfNew(List<Tag> given) {
    return caller.isOfTeam()
        ? Tags.merged(Confinements.addTo(given, seen, caller), List.of(Confinement.CREATED_BY_TEAM))
        : given;
  }

  /** Checks a service that begins a deployment with these tags. */
  void admit(Draft draft, ManagedService managed, List<Tag> tags) {
    Service service = managed.service();
    caller.requireUse(Entitlement.of(service), Entitlement.of(service).with(tags));
    if (caller.isOfTeam()) {
      TaskDefinition definition = draft.definition(service.taskDefinition()).orElseThrow();
      DefinitionRights.requireUse(caller.rights(), definition);
      caller.requireMachine(definition, false);
      TaskDefinition _ = Confinement.apply(tags, definition); // Checks the size.
      requireOwnTargets(managed);
    }
  }

  /** Confines a service that a team deploys or lets grow, whoever has created it. */
  void confine(Draft draft, ManagedService managed) {
    if (caller.isOfTeam()) {
      List<Tag> tags =
          Confinements.addTo(ServiceRecords.tags(draft, managed.service()), seen, caller);
      admit(draft, managed, tags);
      if (lacksLimits(caller.rights(), draft, managed.service())) {
        requireNoSharedVolume(managed.service(), Confinement.in(tags).orElseThrow());
      }
      draft.setTags(
          ResourceName.ofService(caller.cluster(), managed.service().serviceName()), tags);
    }
  }

  /** The service would lose its data, because a team's volumes have other names. */
  private void requireNoSharedVolume(Service service, Confinement confinement) {
    Optional<String> shared =
        service.deployments().stream()
            .flatMap(each -> seen.definition(each.taskDefinition()).stream())
            .flatMap(definition -> definition.volumes().stream())
            .filter(each ->
                each.dockerVolumeConfiguration() != null
                    && each.dockerVolumeConfiguration().isShared())
            .map(TaskDefinition.Volume::name)
            .findFirst();
    if (shared.isPresent()) {
      throw EcsException.client(
          "Service %s has the shared volume %s, and would get the team's %s instead."
              + " Ask an administrator for this change, or create a new service.",
          service.serviceName(), shared.get(), confinement.volume(shared.get()));
    }
  }

  /** A second service under the same name in DNS would take a part of the first one's traffic. */
  private void requireOwnTargets(ManagedService managed) {
    Set<String> own = targets(managed);
    if (own.isEmpty()) {
      return;
    }
    for (Service other : seen.services(caller.cluster()).filter(Service::isActive).toList()) {
      for (String target : Sets.intersection(own, targets(ServiceRecords.joined(seen, other)))) {
        caller.requireOwner(
            "the targets of " + target, ServiceRecords.entitlement(seen, other).share());
      }
    }
  }

  private static Set<String> targets(ManagedService managed) {
    ServiceRevision.Template template = managed.revision().template();
    return Stream.concat(
            template.loadBalancers().stream()
                .map(each ->
                    each.targetGroupArn() == null
                        ? each.loadBalancerName()
                        : each.targetGroupArn()),
            template.serviceRegistries().stream()
                .map(each -> String.valueOf(each.registryArn()).replaceFirst(".*/", "")))
        .collect(Collectors.toSet());
  }
}
