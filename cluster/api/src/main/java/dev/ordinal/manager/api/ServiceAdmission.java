package dev.ordinal.manager.api;

import com.google.common.collect.Sets;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.access.VolumeUse;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.catalog.CommonNames;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.VolumeRows;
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
import dev.ordinal.manager.network.CloudMap;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    checkDefinition(draft, service, tags);
  }

  /** Makes the checks that concern every caller. */
  private void checkDefinition(Draft draft, Service service, List<Tag> tags) {
    TaskDefinition definition = draft.definition(service.taskDefinition()).orElseThrow();
    DefinitionRights.requireRole(caller.rights(), definition);
    Sandboxes.check(draft, caller.cluster(), ServiceRecords.share(tags), definition);
  }

  /** Checks a service that is deployed or grows. A team confines it, whoever has created it. */
  void confine(Draft draft, ManagedService present, ManagedService managed) {
    Service before = present.service();
    List<Tag> stored = ServiceRecords.tags(draft, before);
    List<Tag> tags = Confinements.addTo(stored, seen, caller);
    List<VolumeUse> replaced = VolumeRows.uses(draft, before, stored);
    if (caller.isOfTeam()) {
      admit(draft, managed, tags);
      draft.setTags(ResourceName.ofService(caller.cluster(), before.serviceName()), tags);
    } else {
      checkDefinition(draft, managed.service(), tags);
    }
    checkVolumes(draft, managed.service(), tags, replaced);
    if (Confinement.in(tags).isPresent()) {
      CommonNames.freeze(draft, present);
    }
  }

  void checkVolumes(Draft draft, Service service, List<Tag> tags, List<VolumeUse> replaced) {
    VolumeRows.uses(draft, service, tags)
        .forEach(use -> VolumeRows.check(draft, caller.cluster(), use, replaced));
  }

  /**
   * Requires the rights for the namespace and the registries that a deployment adds.
   *
   * @param before null: the service is new
   */
  void requireNamespaces(
      Draft draft,
      @Nullable ManagedService before,
      ManagedService after,
      @Nullable ServiceConnect connect) {
    if (!caller.isOfTeam()) {
      return;
    }
    boolean joins =
        connect != null
            && (before == null
                || FeatureRows.connects(draft, before.service())
                    .noneMatch(each -> each.namespace().equals(connect.namespace())));
    if (connect != null && joins) {
      CloudMapRows.namespace(draft, connect.namespace())
          .ifPresent(space -> caller.requireJoin(space, space));
    }
    List<CloudMap.Item> known =
        before == null ? List.of() : CloudMapRows.registries(draft, before.revision()).toList();
    CloudMapRows.registries(draft, after.revision())
        .filter(each -> !known.contains(each))
        .forEach(each -> caller.requireJoin(each, CloudMapRows.namespaceOf(draft, each)));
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
